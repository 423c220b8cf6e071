package main

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
)

// serveNodes hands this process over to simulator/cmd/serve, which make builds beside this binary.
func serveNodes(arguments []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	server := filepath.Join(filepath.Dir(self), "simulator-serve")
	err = syscall.Exec(server, append([]string{server}, arguments...), os.Environ())
	return fmt.Errorf("serve: %s: %w; run: make simulator", server, err)
}

// setFault gives a machine a fault, which takes effect where a daemon serves the machine.
func setFault(arguments []string) error {
	if len(arguments) == 0 {
		for _, kind := range slices.Sorted(maps.Keys(talos.FaultKinds)) {
			fmt.Printf("%-14s %s\n", kind, talos.FaultKinds[kind])
		}
		return nil
	}
	if len(arguments) != 2 {
		return errors.New("fault: name a machine and a fault, or none; without both, the faults are listed")
	}
	return within(func(st *store.Store, clouds network.Network) error {
		return talos.SetFault(clouds, st, arguments[0], arguments[1])
	})
}
