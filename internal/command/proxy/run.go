package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"

	"whitewater/internal/base/logwriter"
	"whitewater/internal/base/version"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/record"
	"whitewater/pkg/completion"
)

const (
	exitOK     = 0
	exitFailed = 1
	exitUsage  = 3
)

// Run runs the program until ctx ends or something fails, and returns the exit code.
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	if len(args) > 0 && args[0] == "ctl" {
		return runCtl(ctx, args[1:], stdout, stderr)
	}
	if ok, err := completion.Run(args, completionTree, stdout, stderr); ok {
		if err != nil {
			say(stderr, err)
			return exitUsage
		}
		return exitOK
	}
	c, err := parse(args, os.Environ(), stdout)
	switch {
	case errors.Is(err, errAnswered):
		return exitOK
	case err != nil:
		say(stderr, err)
		return exitUsage
	}
	streams := logwriter.Standard(stdout, stderr)
	defer streams.Close()
	return c.runServer(ctx, streams)
}

// runServer runs the proxy, and returns the exit code.
func (c *config) runServer(ctx context.Context, streams logwriter.Streams) int {
	stdout, stderr := streams.Out, streams.Err
	log, ended := c.logger(stderr), make(chan struct{})
	defer close(ended)
	api, err := c.access.listen(c.listen, log, ended)
	if err != nil {
		say(stderr, err)
		return exitUsage
	}
	if err := c.records.open(log); err != nil {
		say(stderr, errors.Join(err, api.Close()))
		return exitUsage
	}
	options := c.options(log, api.Addr())
	options.Collectors = append(streams.Metrics("chaosproxy"), logwriter.Metric("chaosproxy", "record", c.records.lines))
	session := c.records.session(&options)
	options.Handlers = map[string]http.Handler{record.Path: session}
	server, done := newServer(options, c.witness, log)
	defer done()
	session.Start(server)
	if err := c.createLinks(server); err != nil {
		say(stderr, errors.Join(err, api.Close(), server.Close(), c.records.close(session, log)))
		return exitUsage
	}
	if err := errors.Join(serve(ctx, server, api, stdout), c.records.close(session, log)); err != nil {
		say(stderr, err)
		return exitFailed
	}
	return exitOK
}

// serve answers the control API until ctx ends.
func serve(ctx context.Context, server *chaos.Server, api net.Listener, stdout io.Writer) error {
	served := make(chan error, 1)
	go func() { served <- server.Serve(api) }()
	fmt.Fprintf(stdout, "ready api=%s\n", api.Addr())
	select {
	case <-ctx.Done():
		return errors.Join(server.Close(), <-served)
	case err := <-served:
		return errors.Join(err, server.Close())
	}
}

// say prints err. If that fails, there is no place to report it.
func say(stderr io.Writer, err error) {
	_, _ = fmt.Fprintf(stderr, "chaosproxy: %v\n", err)
}

// apiVersion is the version that the control API reports: the revision, or the module's version if the build has none.
func apiVersion() string {
	build := version.Read()
	if build.Revision == version.Unknown {
		return build.Version
	}
	return build.Revision
}
