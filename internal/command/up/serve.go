package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"syscall"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/secret"
	"whitewater/internal/base/shell"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/command/logs"
	"whitewater/internal/launch"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const (
	upReady   = "up"     // the last line printed after a successful start
	upFailed  = "not up" // the detached child prints this line before its error
	upCluster = "up"     // value of the label "cluster" in Prometheus
	upRate    = 20       // operations per second
	upClients = 3
	upPort    = 8470 // of the console and the metrics
)

// server runs a cluster. A site gets its exported fields from the parent.
type server struct {
	Options Options
	State   State // without the nodes and the proxy
	Ports   []publish.Port

	suite       *launch.Launcher
	size        int      // the number of nodes, with the spares
	web, socket *os.File // listen for the console, and for package attach
	out         io.Writer
}

func clusterDir(dir string) string { return filepath.Join(dir, "cluster") }

// serve opens all that the user connects to, and runs the cluster until ctx ends.
func serve(ctx context.Context, f Options, s *launch.Launcher, out io.Writer) (err error) {
	lock, err := os.Open(f.Dir)
	if err != nil {
		return err
	}
	defer lock.Close()
	if errors.Is(syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK) { // it has no state file yet
		return shell.Usage("a cluster is still starting in %s: wait for it, or give another --dir", f.Dir)
	}
	p, err := f.plan(s.System)
	if err != nil {
		return err
	}
	v := &server{Options: f, suite: s, size: p.Cluster.Nodes + p.Cluster.Spares, out: out}
	if v.State, err = ownState(); err != nil {
		return err
	}
	if v.web, v.State.Metrics, err = listenForConsole(f.FreePorts); err != nil {
		return portTaken(fmt.Errorf("serve the harness's metrics: %w", err))
	}
	defer func() { _ = v.web.Close() }() // whoever serves it has a copy
	if v.socket, v.State.Socket, err = attach.Listen(); err != nil {
		return err
	}
	defer func() { _ = v.socket.Close() }()
	ports, err := f.publish(s.System, v.State.Socket)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ports.Close(), removeState(f.Dir)) }()
	v.Ports, v.State.Grace = ports.Ports, longestGrace(s.System)
	dir := clusterDir(f.Dir)
	if err := errors.Join(ids.RemoveAll(dir), os.Mkdir(dir, 0o755), runfolder.HideFromGit(dir), rosterOf(s.System, v.size, dir).write(f.Dir)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, logs.Hide(dir, s.System.Secrets)) }()
	if s.System.Machines {
		return v.runInSite(ctx)
	}
	return v.run(ctx)
}

func listenForConsole(anyPort bool) (socket *os.File, url string, err error) {
	address := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: upPort}
	if anyPort {
		address.Port = 0
	}
	l, err := net.ListenTCP("tcp", address)
	if err != nil {
		return nil, "", err
	}
	socket, err = l.File()
	return socket, "http://" + l.Addr().String(), errors.Join(err, l.Close())
}

// run runs the cluster in this process until ctx ends.
func (v *server) run(ctx context.Context) (err error) {
	f, s, m := v.Options, v.suite, newMetrics()
	stopMetrics, err := m.serve(v.web)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stopMetrics()) }()
	p, err := f.plan(s.System)
	if err != nil {
		return err
	}
	logger := slog.New(slog.NewTextHandler(secret.New(s.System.Secrets).Writer(os.Stderr), nil))
	standing, err := runner.Stand(ctx, p, s.Options(runner.Options{Dir: clusterDir(f.Dir), Seed: s.Seed}), logger, func(o *cluster.Options) {
		if o.ClusterID, o.Disks = upCluster, f.Disks; !f.FreePorts {
			o.Ports = cluster.Ports{Nodes: s.System.Up.Ports, Links: 7201, API: 8474}
		}
	})
	if err != nil && s.System.Machines {
		return shell.Usage("%w\n%s shows what the services printed; %s test --hold keeps them running", err, withDir("logs", f.Dir), shell.Program())
	} else if _, isRefused := errors.AsType[*cluster.SettingsError](err); isRefused && len(f.Set) > 0 {
		return portTaken(shell.Usage("%w", err))
	} else if err != nil {
		return portTaken(err)
	}
	defer func() { err = errors.Join(err, standing.Close()) }()
	stopVisits, err := attach.Serve(v.socket, standing.Cluster(), s.System.Secrets)
	if err != nil {
		return err
	}
	defer stopVisits()
	if err := v.operate(ctx, standing, m); err != nil {
		return err
	}
	return standing.Stop(context.WithoutCancel(ctx))
}

// operate serves the console and puts load on the cluster until ctx ends.
func (v *server) operate(ctx context.Context, standing *runner.Standing, m *metrics) (err error) {
	c := standing.Cluster()
	m.watch(c, standing.Proxy())
	if err := awaitReady(ctx, c); err != nil {
		return err
	}
	page, address, err := v.startConsole(standing, m)
	if err != nil {
		return err
	}
	defer page.Close()
	if v.suite.System.Has(system.Clients) {
		var clients *load.Load
		if clients, err = standing.StartLoad(ctx, func(op load.Operation) {
			m.done(op)
			page.Done(op)
		}); err != nil {
			return err
		}
		defer func() {
			clients.Stop()
			err = errors.Join(err, clients.Err())
		}()
		page.Use(clients)
	}
	var nodes []string
	for _, e := range present(c) {
		nodes = append(nodes, e.ID)
	}
	state := v.State.with(c, nodes)
	if err := state.write(v.Options.Dir); err != nil {
		return err
	}
	if _, err := io.WriteString(v.out, v.describe(state, address)); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}
