package main

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/internal/base/plural"
	"whitewater/pkg/kv"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
	"whitewater/pkg/raft/transport"
)

// start starts a node and prints the ready line. If it fails, it stops everything that it has started.
func start(c *config, logger *slog.Logger, stdout io.Writer, metrics ...prometheus.Collector) (*node, error) {
	n := &node{
		config: c, logger: logger, stdout: stdout, registry: newRegistry(),
		incarnation:    fmt.Sprintf("%016x", rand.Uint64()),
		drainTime:      3 * time.Second,
		configurations: make(chan protocol.Configuration, 1),
		failed:         make(chan error, 3),
	}
	n.registry.MustRegister(metrics...)
	for _, step := range []func() error{n.listen, n.secure, n.openEvents, n.openStorage, n.startReplica, n.serve} {
		if err := step(); err != nil {
			return nil, errors.Join(err, n.close())
		}
	}
	return n, nil
}

// listen listens on the address of a flag.
func listen(flag, address string) (net.Listener, error) {
	listener, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("--%s %s %w, because the port is in use: stop the other process, or choose another port", flag, address, errUnusable)
	}
	if err != nil {
		return nil, fmt.Errorf("--%s: %w", flag, err)
	}
	return listener, nil
}

// listen opens the RPC and client listeners. It runs before startReplica, which needs their ports.
func (n *node) listen() error {
	var err error
	if n.rpc, err = listen("rpc-listen", n.config.rpcListen); err != nil {
		return err
	}
	n.closers = append(n.closers, ignoreClosed(n.rpc.Close))
	if n.http, err = listen("http-listen", n.config.httpListen); err != nil {
		return err
	}
	n.closers = append(n.closers, ignoreClosed(n.http.Close))
	return nil
}

// openStorage opens the data directory. If --cluster-id is not given, the id stored there is used.
func (n *node) openStorage() error {
	options := n.config.storage
	if restoreInterrupted(options.Dir) {
		return fmt.Errorf("--data-dir %s %w, because a restore into it has not finished: run raftnode restore again", options.Dir, errUnusable)
	}
	options.Logger, options.Metrics, options.Versions = n.logger, storage.NewMetrics(n.registry), kv.Versions{}
	log, recovered, err := storage.Open(options)
	if errors.Is(err, storage.ErrForeign) && n.config.sources["cluster-id"] == derivedCluster {
		options.ClusterID = ""
		log, recovered, err = storage.Open(options)
	}
	if err != nil {
		return fmt.Errorf("--data-dir: %w", err)
	}
	n.log, n.recovered = log, recovered
	n.closers = append(n.closers, log.Close)
	fmt.Fprintln(n.stdout, recoveredLine(options.Dir, recovered))
	if err := n.checkBar(); err != nil {
		return err
	}
	if err := n.config.checkVoters(recovered); err != nil {
		return err
	}
	return n.liftBar()
}

// recoveredLine describes the state that a node starts with.
func recoveredLine(dir string, r storage.Recovered) string {
	line := "recovered nothing, " + dir + " is new"
	snapshot, first, last := r.State.Snapshot, r.State.Compacted.Index+1, r.State.Last().Index
	if r.State.Term > 0 || last > 0 {
		line = fmt.Sprintf("recovered term %d", r.State.Term)
		if !snapshot.IsZero() {
			line += fmt.Sprintf(", a snapshot up to entry %d of %s", snapshot.Index, plural.Count(snapshot.Size, "byte"))
		}
		if first <= last {
			line += fmt.Sprintf(", entries %d to %d", first, last)
		} else {
			line += ", no entries"
		}
	}
	if r.TornBytes > 0 {
		line += fmt.Sprintf("; removed an unfinished write of %s from %s", plural.Count(r.TornBytes, "byte"), r.TornFile)
	}
	return line
}

// startReplica starts the transport, the replica and the service.
func (n *node) startReplica() error {
	calls := n.config.transport
	calls.Cluster, calls.Directory = n.recovered.ClusterID, n.recovered.DirectoryID
	calls.Address = advertised(n.config.rpcAdvertise, n.config.rpcListen, n.rpc)
	calls.HTTPAddress = advertised(n.config.httpAdvertise, n.config.httpListen, n.http)
	calls.Linger = 3 * n.config.raft.ElectionTimeout
	calls.Logger, calls.Metrics = n.logger, transport.NewMetrics(n.registry)
	calls.Describe = func() string { return n.service.Describe() } // n.service is set before the transport serves peers
	n.transport = transport.New(calls)
	n.closers = append(n.closers, n.transport.Close)

	machine := kv.NewMachine()
	options := n.config.raft
	options.Members, options.Configured = n.recovered.Bootstrap, n.configured
	options.Identity = protocol.Identity{Directory: calls.Directory, Address: calls.Address}
	options.WasAccused = slices.Contains(n.recovered.BarredWith, barredByCall)
	options.State, options.Storage, options.Log, options.Snapshots = n.recovered.State, n.log, n.log, n.log
	options.Transport, options.StateMachine, options.Applied = n.transport, machine, n.log.SetApplied
	options.MaxCommandBytes = kv.MaxCommandBytes(n.config.kv.MaxKeyBytes, n.config.kv.MaxValueBytes)
	options.LeaderURL = n.config.access.scheme() + calls.HTTPAddress
	options.Events, options.Logger, options.Metrics = n.events, n.logger, n.registry
	var err error
	if n.replica, err = raft.New(options); err != nil {
		return n.config.explainOtherDirectory(err)
	}
	n.closers = append(n.closers, func() error { n.replica.Kill(); return nil })

	service := n.config.kv
	service.Cluster, service.Incarnation = n.recovered.ClusterID, n.incarnation
	service.Metrics, service.Logger = n.registry, n.logger
	service.URL, service.Ask, service.DiskFree = options.LeaderURL, n.transport.Describe, n.diskFree
	service.SlowCalls = n.slowCalls
	if n.service, err = kv.NewService(machine, n.replica, service); err != nil {
		return err
	}
	n.loops.Go(n.watchLeadership)
	n.loops.Go(n.watchMembers)
	n.loops.Go(func() { n.service.WatchClock(n.replica.Done()) })
	n.loops.Go(func() { n.service.WatchCommits(n.replica.Done()) })
	return nil
}

// advertised returns the address at which others reach a listener. If no advertised address is set, it combines the host of the listen
// address with the listener's actual port.
func advertised(advertise, listen string, listener net.Listener) string {
	if advertise != "" {
		return advertise
	}
	_, port, err := net.SplitHostPort(listener.Addr().String())
	if err != nil {
		panic("a TCP listener's address has no port: " + listener.Addr().String())
	}
	host, _, err := net.SplitHostPort(listen)
	if err != nil {
		panic("an address to listen on was not validated: " + listen)
	}
	return net.JoinHostPort(host, port)
}

// serve starts the servers and prints the ready line.
func (n *node) serve() error {
	n.loops.Go(func() { n.ended("rpc", n.transport.Serve(n.rpc, n.replica)) })
	if err := n.serveClients(); err != nil {
		return err
	}
	_, err := fmt.Fprintf(n.stdout, "ready rpc=%s http=%s\n", n.rpc.Addr(), n.http.Addr())
	return err
}

// newHTTPServer returns a server that limits the time and the memory that a client can take.
func newHTTPServer(handler http.Handler, maxKeyBytes int, logger *slog.Logger) *http.Server {
	return &http.Server{
		Handler:           handler,
		ReadHeaderTimeout: 5 * time.Second,
		ReadTimeout:       10 * time.Second,
		WriteTimeout:      60 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    16<<10 + 3*maxKeyBytes, // percent-encoding turns one byte of a key into up to three
		ErrorLog:          slog.NewLogLogger(logger.Handler(), slog.LevelDebug),
	}
}
