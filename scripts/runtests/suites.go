package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"

	"golang.org/x/sync/errgroup"

	"whitewater/cmd/cmdtest"
)

// suite is calls of go test that may run side by side.
type suite struct {
	name     string
	dir      string   // of the checkout
	command  []string // the arguments of the go command, up to the flags
	calls    []call
	cacheKey string // what the results depend on besides what go test knows; "": it takes none from its cache
	mostBusy busyCount

	leavesOut []string // the folders of packages whose tests count as skipped
}

type call struct {
	folder string // in which it runs
	args   []string
}

func (s suite) run(flags []string, results *tally) error {
	for _, folder := range s.leavesOut {
		functions, err := testFunctions(filepath.Join(s.dir, folder))
		if err != nil {
			return err
		}
		for _, name := range functions {
			results.record(testID{path.Join(module, folder), name}, result{skipped, "its package starts real processes: make test-all runs it"})
		}
	}
	busyLog, err := os.CreateTemp("", "busy-host")
	if err != nil {
		return err
	}
	defer os.Remove(busyLog.Name())
	defer busyLog.Close()
	var running errgroup.Group
	running.SetLimit(atOnce())
	for _, c := range s.calls {
		cmd := exec.Command("go", slices.Concat(s.command, s.commonFlags(), flags, c.args)...)
		cmd.Dir = filepath.Join(s.dir, c.folder)
		cmd.Stderr = os.Stderr
		cmd.Env = append(cmd.Environ(), cmdtest.BusyLogVariable+"="+busyLog.Name())
		running.Go(func() error { return runGoTest(cmd, results) })
	}
	return errors.Join(running.Wait(), s.judgeBusyLog(busyLog.Name(), results))
}

func runGoTest(cmd *exec.Cmd, results *tally) error {
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	if err := errors.Join(results.read(events), cmd.Wait()); err != nil {
		return fmt.Errorf("go test in %s: %w", cmd.Dir, err)
	}
	return nil
}

func (s suite) commonFlags() []string {
	// The compiler and the linker are faster if they collect their garbage less often. The tests and their nodes keep the usual settings.
	flags := []string{"-json", "-vet=off", "-timeout", "30m", "-toolexec", "env GOGC=800 GOMEMLIMIT=1GiB"}
	if s.cacheKey == "" {
		return append(flags, "-count=1")
	}
	// This pattern matches no test. It is the only kind of free text that go test adds to the key of a result.
	return append(flags, "-skip", "^"+s.cacheKey+"$")
}
