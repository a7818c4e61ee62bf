package main

import (
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// The first node in --url is frozen. Every command goes on to the next one.
func TestCommands_FrozenNode(t *testing.T) {
	t.Parallel()
	frozen, healthy := emptyCluster(t), emptyCluster(t)
	frozen.alone()
	healthy.alone()
	healthy.numbers()
	must(t, frozen.nodes["n1"].cmd.Process.Signal(syscall.SIGSTOP))
	var status syscall.WaitStatus
	_, err := syscall.Wait4(frozen.nodes["n1"].cmd.Process.Pid, &status, syscall.WUNTRACED, nil)
	must(t, err)
	urls := frozen.nodes["n1"].http + "," + healthy.nodes["n1"].http
	var commands sync.WaitGroup
	for want, args := range map[string][]string{
		"leader":           {"status"},
		`"value":"v"`:      {"get", "k", "--json"},
		"a has revision":   {"put", "a", "1"},
		"there was no key": {"delete", "b"},
		"voter":            {"members"},
		"n1 is the leader": {"transfer", "n1"},
		"takes a snapshot": {"snapshot"},
		"backup up to":     {"snapshot", "--backup", filepath.Join(t.TempDir(), "backup")},
	} {
		commands.Go(func() {
			if output, code := offline(append(args, "--url", urls)...); code != exitOK || !strings.Contains(output, want) {
				t.Errorf("%q ended with %d, want %q: %s", args, code, want, output)
			}
		})
	}
	commands.Wait()
}
