package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"whitewater/internal/base/shell"
)

// command is one call of a harness.
type command struct {
	harness, line string
	dir           string // gets its output and its folders
	limit         time.Duration
}

// ended is how a command has ended.
type ended struct {
	took        time.Duration
	code        int
	interrupted bool
}

func (c command) path(name string) string { return filepath.Join(c.dir, name) }

// run appends some words to the line. It calls "look" twice a second, and interrupts the command when that returns false.
func (c command) run(ctx context.Context, words []string, look func(age time.Duration) bool) (e ended, err error) {
	output, err := os.Create(c.path("output.log"))
	if err != nil {
		return e, err
	}
	defer output.Close()
	cmd := exec.Command("sh", "-c", "trap : INT; "+c.line+" "+shell.Join(words...)) // the shell waits for an interrupted harness
	cmd.Env = append(os.Environ(), "HARNESS="+c.harness)
	cmd.Stdout = output
	cmd.Stderr = output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	began := time.Now()
	if err := cmd.Start(); err != nil {
		return e, err
	}
	done := make(chan error)
	go func() { done <- cmd.Wait() }()
	for {
		select {
		case err := <-done:
			e.took = time.Since(began)
			look(e.took)
			e.code = cmd.ProcessState.ExitCode()
			if _, exited := errors.AsType[*exec.ExitError](err); exited {
				err = nil
			}
			return e, err
		case <-time.After(500 * time.Millisecond):
		}
		age := time.Since(began)
		if !e.interrupted && (ctx.Err() != nil || age > c.limit || !look(age)) {
			e.interrupted = true
			defer time.AfterFunc(time.Minute, func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }).Stop()
			_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) // it may just have ended
		}
	}
}
