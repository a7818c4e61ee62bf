package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/pflag"

	"whitewater/internal/base/logwriter"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

const (
	exitOK       = 0
	exitFailed   = 1
	exitSettings = 3
)

func main() {
	os.Exit(run(os.Args[1:], os.Environ(), os.Stdout, os.Stderr))
}

// errUnusable is wrapped by errors about settings that are well-formed but do not work on this machine.
var errUnusable = errors.New("cannot be used")

// run runs the program and returns the exit code.
func run(args, environ []string, stdout, stderr io.Writer) int {
	if code, ok := runCommand(args, stdout, stderr); ok {
		return code
	}
	c, flags, err := load(args, environ)
	switch {
	case errors.Is(err, pflag.ErrHelp):
		usage(stdout, flags)
		return exitOK
	case c.version:
		fmt.Fprintln(stdout, versionLine())
		return exitOK
	case err != nil:
		fmt.Fprintf(stderr, "raftnode: settings:\n  %s\n", strings.ReplaceAll(err.Error(), "\n", "\n  "))
		return exitSettings
	case c.printConfig:
		if err := c.print(stdout, flags); err != nil {
			return fail(stderr, err)
		}
		return exitOK
	}
	streams := logwriter.Standard(stdout, stderr)
	defer streams.Close()
	return runNode(c, flags, streams)
}

// runNode runs a node until a signal or an error ends it, and returns the exit code.
func runNode(c *config, flags *pflag.FlagSet, streams logwriter.Streams) int {
	stdout, stderr := streams.Out, streams.Err
	logger := newLogger(c, stderr)
	if warning := c.warning(); warning != "" {
		logger.Warn(warning)
	}
	fmt.Fprintln(stdout, versionLine())
	fmt.Fprintln(stdout, summary(flags))

	ctx, release := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer release()
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)
	go tuneCollector(ctx)
	n, err := start(c, logger, stdout, streams.Metrics("raftnode")...)
	if err != nil {
		return fail(stderr, err)
	}
	go n.reloadOn(ctx, hangups)
	reason, err := n.wait(ctx)
	release() // a second signal ends the process at once
	if err := errors.Join(err, n.stop(reason)); err != nil {
		return fail(stderr, err)
	}
	fmt.Fprintln(stdout, "stopped")
	return exitOK
}

// fail prints the error that ends the process and returns the exit code.
func fail(stderr io.Writer, err error) int {
	fmt.Fprintf(stderr, "raftnode: %v\n", err)
	for _, setting := range []error{errUnusable, errOtherVoters, protocol.ErrOtherDirectory, storage.ErrLocked, storage.ErrForeign, storage.ErrVersion, fs.ErrPermission, syscall.ENOTDIR} {
		if errors.Is(err, setting) {
			return exitSettings
		}
	}
	return exitFailed
}

func newLogger(c *config, w io.Writer) *slog.Logger {
	options := &slog.HandlerOptions{Level: c.logLevel}
	if c.logJSON {
		return slog.New(slog.NewJSONHandler(w, options))
	}
	return slog.New(slog.NewTextHandler(w, options))
}
