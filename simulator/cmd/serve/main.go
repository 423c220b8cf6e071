// Command serve is `simulator serve`: it serves the nodes' APIs until a signal ends it. It is a binary of its own
// because a first demo needs neither etcd nor all types of Kubernetes, which are slow to compile and slow the start of
// each plugin.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/inferadb/infra/simulator"
	"github.com/inferadb/infra/simulator/nodes"
)

// settleLimit is how long the line for the shell waits for a cluster that does not come to rest.
const settleLimit = 30 * time.Second

func main() {
	if err := serve(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "simulator:", err)
		os.Exit(1)
	}
}

// serve prints the line that connects a shell to the nodes once the clusters run: a command that came earlier would
// find no leader and no pods.
func serve(arguments []string) error {
	var options nodes.Options
	flags := flag.NewFlagSet("serve", flag.ContinueOnError)
	flags.StringVar(&options.Proxy, "listen", "127.0.0.1:0", "where the proxy listens")
	flags.DurationVar(&options.Patience, "patience", 0, "how long the proxy waits for a machine that is away")
	flags.DurationVar(&options.Reboot, "reboot", 2*time.Second, "how long a machine is away when it reboots")
	flags.DurationVar(&options.Retry, "retry", time.Second, "how long new members of etcd are learners")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	journal, err := simulator.Open()
	if err != nil {
		return err
	}
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	options.Journal, options.Network, options.Log = journal, simulator.Clouds(journal).Network, os.Stderr
	daemon, err := nodes.Start(options)
	if err != nil {
		return err
	}
	limited, stop := context.WithTimeout(ctx, settleLimit)
	defer stop()
	daemon.Settle(limited)
	fmt.Printf("export HTTPS_PROXY=%s\n", daemon.Proxy())
	<-ctx.Done()
	return daemon.Close()
}
