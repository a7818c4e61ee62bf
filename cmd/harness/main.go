package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/spf13/cobra"

	"whitewater/internal/base/reexec"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/command/maelstrom"
	"whitewater/internal/command/up"
	"whitewater/internal/launch"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// Exit codes.
const (
	exitPass     = 0
	exitFail     = 1
	exitUnknown  = 2
	exitUsage    = 3
	exitInternal = 4
)

func main() {
	runner.Main()
	reexec.Main(up.Helpers()...)
	os.Exit(realMain())
}

// realMain returns the exit code, also after a panic.
func realMain() (code int) {
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(os.Stderr, "harness: panic: %v\n%s", p, debug.Stack())
			code = exitInternal
		}
	}()
	ends := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		ends = append(ends, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), ends...)
	defer stop()
	context.AfterFunc(ctx, func() {
		signal.Ignore(syscall.SIGHUP) // a terminal that closes may send several
		stop()                        // a second Ctrl-C ends the harness at once, and its children with it
	})
	return execute(ctx, maelstrom.Words(os.Args[0], os.Args[1:]), os.Stdout, os.Stderr)
}

// exit is an error with an exit code. If err is nil, there is nothing left to print.
type exit struct {
	code int
	err  error
}

func (e *exit) Error() string {
	if e.err == nil {
		return ""
	}
	return e.err.Error()
}

func (e *exit) Unwrap() error { return e.err }

func usage(format string, args ...any) error { return shell.Usage(format, args...) }

// exitWith returns an error as it is, and otherwise the exit code of a verdict.
func exitWith(verdict check.Verdict, err error) error {
	switch {
	case err != nil || verdict == check.Pass:
		return err
	case verdict == check.Fail:
		return &exit{code: exitFail}
	}
	return &exit{code: exitUnknown}
}

func exitOf(results []runfolder.Result) error { return exitWith(launch.Verdict(results), nil) }

// command runs a subcommand. An error without an exit code gets exitInternal.
type command func(cmd *cobra.Command, args []string) error

func (c command) run(cmd *cobra.Command, args []string) error {
	err := c(cmd, args)
	if err == nil {
		return nil
	}
	if coded, ok := errors.AsType[*exit](err); ok {
		return coded
	}
	if _, ok := errors.AsType[shell.UsageError](err); ok {
		return &exit{exitUsage, err}
	}
	return &exit{exitInternal, err}
}

func execute(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	root := newRootCommand(os.Args[0])
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	err := root.ExecuteContext(ctx)
	if err == nil {
		return exitPass
	}
	code := exitUsage // cobra's own errors concern the command line
	if coded, ok := errors.AsType[*exit](err); ok {
		code = coded.code
	}
	if text := err.Error(); text != "" {
		fmt.Fprintf(stderr, "harness: %s\n", text)
	}
	return code
}
