// Package repository has the commands that only serve this repository: they are not in the help.
package repository

import (
	"errors"
	"os"

	"github.com/inferadb/infra/cmd/infra/internal/bench"
	"github.com/inferadb/infra/cmd/infra/internal/cli"
	"github.com/spf13/cobra"
)

// NewBench returns the command that measures previews, updates and builds.
func NewBench() *cobra.Command {
	var runs int
	var stack, against string
	command := &cobra.Command{
		Use: "bench", Hidden: true, Args: cobra.NoArgs,
		Short: "Measure previews, ups and builds on the simulator: medians",
		Long: "Measure previews, ups and destroys on the simulator, and builds, and print a table of medians:\n" +
			"docs/performance.md. Memory is the most that a process of that kind had resident.\n\n" +
			"With --against, measure only the preview of --stack, as `infra preview` makes it here, in pairs with\n" +
			"that command. Neither gets input, and their output is dropped.",
		RunE: func(c *cobra.Command, _ []string) error {
			if runs < 1 {
				return errors.New("N: is less than 1; write: make bench N=5")
			}
			if against != "" {
				return benchAgainst(c, stack, against, runs)
			}
			root, err := os.Getwd()
			if err != nil {
				return err
			}
			var quick []string
			for _, s := range cli.QuickPreview(true) {
				quick = append(quick, s.Name+"="+s.Value)
			}
			return bench.Run(root, runs, quick, c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	command.Flags().IntVar(&runs, "runs", 5, "how often each is measured")
	command.Flags().StringVar(&against, "against", "", "a line of the shell to compare a preview with")
	cli.StackFlag(command, &stack)
	return command
}

// benchAgainst compares the preview of a stack with a command. The preview is a process of its own: its start counts,
// and the command does not get the stack's environment.
func benchAgainst(c *cobra.Command, stack, against string, pairs int) error {
	if stack == "" {
		return cli.Refused(c, errors.New("STACK: is missing; name the stack whose preview is compared with AGAINST"))
	}
	infra, err := os.Executable()
	if err != nil {
		return err
	}
	// Make has put the command into both, and the plugins of the preview need not know it.
	if err := errors.Join(os.Unsetenv("AGAINST"), os.Unsetenv("MAKEFLAGS")); err != nil {
		return err
	}
	preview := []string{infra, "preview", "--stack", stack}
	for _, name := range []string{cli.FlagPolicyPack, cli.FlagLogs} {
		if flag := c.Flag(name); flag.Changed {
			preview = append(preview, "--"+name+"="+flag.Value.String())
		}
	}
	comparison := bench.Comparison{Preview: preview, Against: against, Pairs: pairs}
	return comparison.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
}
