package main

import (
	"strings"
	"testing"

	"whitewater/mutants"
)

func TestMutant_Names(t *testing.T) {
	mutants.Use(t, "")
	args := []string{"--id", "n1", "--local", "1"}
	for _, name := range mutants.Names() {
		if _, _, err := load(append(args, "--mutant", name), nil); err != nil || !mutants.Is(name) {
			t.Errorf("--mutant %s: %v, and the bug is active: %v", name, err, mutants.Is(name))
		}
	}
	if _, _, err := load(append(args, "--mutant", "sing"), nil); err == nil || !strings.Contains(err.Error(), "use one of ack-before-fsync, ae-ack-own-length") {
		t.Errorf("unknown name: %v", err)
	}
	if _, _, err := load(args, nil); err != nil {
		t.Errorf("without a mutant: %v", err)
	}
}

// TestMutant_Stop: with the planted bug, a stopping node still leads while it waits for its clients. Without the bug, it does not.
func TestMutant_Stop(t *testing.T) {
	for mutant, want := range map[string]bool{"": false, "stop-drains-first": true} {
		t.Run(mutant, func(t *testing.T) {
			mutants.Use(t, mutant)
			nodes, leader := startInProcess(t)
			leads := make(chan bool, 1)
			leader.server.RegisterOnShutdown(func() { leads <- leader.replica.Leader().Self })
			stopDuringUpload(t, nodes, leader)
			if got := <-leads; got != want {
				t.Errorf("the node leads while it waits: %t, want %t", got, want)
			}
		})
	}
}
