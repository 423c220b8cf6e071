package bench

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// fewNodes and manyNodes are the sizes of clusters between which growth is measured: three control planes, and the
// workers of one pool.
const (
	fewNodes  = 50
	manyNodes = 250
)

// The upgrade goes from one patch of Talos to the next, with so many workers at a time that it takes minutes.
const (
	formerTalos, nextTalos = "v1.14.7", "v1.14.8"
	unavailable            = 50
)

// nodes measures how long a person waits for a preview, the state of a cluster and an upgrade with many nodes.
func (b *bench) nodes() error {
	for _, count := range []int{fewNodes, manyNodes} {
		s, err := b.stack(".", "dev", 0)
		if err != nil {
			return err
		}
		pool := fmt.Sprintf(`[{"name":"many","size":"small","spot":false,"count":%d}]`, count-3)
		for _, set := range [][]string{{"controlPlanes", "3"}, {"pools", pool}, {"talosVersion", formerTalos}} {
			if _, err := measure(s.pulumi("config", "set", "inferadb:"+set[0], set[1])); err != nil {
				return err
			}
		}
		if _, err := measure(s.pulumi("up", "--yes", "--skip-preview")); err != nil {
			return err
		}
		m, err := repeat(b.runs, func() *exec.Cmd { return b.preview(s, "--expect-no-changes") })
		if err != nil {
			return err
		}
		b.engineRow(fmt.Sprintf("preview of %d nodes, nothing to do", count), m)
		if err := b.served(s, count); err != nil {
			return err
		}
	}
	return nil
}

// served measures `make status` while the nodes answer, and of the many also `make upgrade`, once.
func (b *bench) served(s *stack, count int) error {
	serve := exec.Command(filepath.Join(b.root, ".bin", "simulator", "simulator"), "serve", "--reboot", "1s")
	serve.Env = s.Environment()
	out, err := serve.StdoutPipe()
	if err != nil {
		return err
	}
	if err := serve.Start(); err != nil {
		return err
	}
	defer func() {
		_ = serve.Process.Signal(os.Interrupt)
		_ = serve.Wait()
	}()
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		return fmt.Errorf("simulator serve: %w", err)
	}
	infra := func(arguments ...string) *exec.Cmd {
		command := exec.Command(filepath.Join(b.root, ".bin", "infra"), append(arguments, "--stack", s.Stack)...)
		command.Dir = s.Folder
		command.Env = append(s.Environment(), strings.TrimPrefix(strings.TrimSpace(line), "export "))
		return command
	}
	m, err := repeat(b.runs, func() *exec.Cmd { return infra("status") })
	if err != nil {
		return err
	}
	b.infraRow(fmt.Sprintf("status of %d nodes", count), m)
	if count != manyNodes {
		return nil
	}
	m, err = measure(infra("upgrade", "--talos", nextTalos, "--yes", fmt.Sprint("--max-unavailable=", unavailable)))
	if err == nil {
		b.infraRow(fmt.Sprintf("upgrade of Talos on %d nodes, %d workers at a time, once", count, unavailable), m)
	}
	return err
}

// infraRow adds the line of a command of infra. Its times include the Pulumi CLI, which reads the state for it.
func (b *bench) infraRow(what string, m measurement) {
	own := m.processes["infra"]
	b.row(what, fmt.Sprintf("%s, of it infra %.1f s", m.times(), own.cpu.Seconds()),
		fmt.Sprintf("infra %d MiB", own.peak))
}
