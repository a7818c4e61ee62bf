package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/driver"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/system"
)

const (
	upReady     = "up" // the last line printed after a successful start
	upCluster   = "up" // value of the label "cluster" in Prometheus
	upRate      = 20   // operations per second
	upClients   = 3
	upMetrics   = "127.0.0.1:8470"
	loadRenewal = 10 * time.Minute // the load is restarted at this interval, to free the history that it keeps in memory
)

// serve runs the cluster in this process until ctx ends.
func serve(ctx context.Context, f upFlags, sys *system.System, out io.Writer) (err error) {
	if f.readyFD > 0 {
		parent := os.NewFile(uintptr(f.readyFD), "parent")
		defer func() {
			if err != nil {
				fmt.Fprintf(parent, "%v\n", err) // if the parent has ended, the log still has the error
			}
			err = errors.Join(err, parent.Close())
		}()
		out = parent
	}
	m := newMetrics()
	address := upMetrics
	if f.freePorts {
		address = "127.0.0.1:0"
	}
	stopMetrics, err := m.serve(address)
	if err != nil {
		return portTaken(fmt.Errorf("serve the harness's metrics: %w", err))
	}
	defer func() { err = errors.Join(err, stopMetrics()) }()
	dir := filepath.Join(f.dir, "cluster")
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	logger := slog.New(slog.NewTextHandler(os.Stderr, nil))
	token, err := bearer.ReadFile(f.token)
	if err != nil {
		return err
	}
	var proxy scenario.Network
	c, err := cluster.Start(ctx, clusterOptions(f, sys, dir, logger, func(url string) cluster.Proxy {
		proxy = scenario.ConnectChaos(url, token)
		return proxy
	}))
	if err != nil {
		return portTaken(err)
	}
	defer func() {
		proxy.Close()
		err = errors.Join(err, c.Close())
	}()
	m.watch(c, proxy)
	if err := awaitReady(ctx, sys, c, proxy); err != nil {
		return err
	}
	clients, err := driver.New(ctx, sys.Client, logger)
	if err != nil {
		return err
	}
	seen, address, err := startConsole(f, sys, c, proxy, m)
	if err != nil {
		return err
	}
	defer seen.page.Close()
	return operate(ctx, f, c, clients, seen, address, out)
}

func clusterOptions(f upFlags, sys *system.System, dir string, logger *slog.Logger, connect func(string) cluster.Proxy) cluster.Options {
	o := cluster.Options{
		System: sys, Dir: dir, Bin: f.programs.dir, ProxyCommand: f.programs.proxy, TokenFile: f.token, Nodes: sys.Nodes, ClusterID: upCluster, NoEvents: true,
		Spares: sys.Up.Spares, Disks: f.disks, Logger: logger, Connect: connect,
	}
	if !f.freePorts {
		o.Ports = cluster.Ports{Nodes: sys.Up.Ports, Links: 7201, API: 8474}
	}
	return o
}

// operate puts load on the cluster until ctx ends, then stops the nodes.
func operate(ctx context.Context, f upFlags, c *cluster.Cluster, clients load.Driver, seen observers, address string, out io.Writer) (err error) {
	var nodes []string
	for _, e := range present(c) {
		nodes = append(nodes, e.ID)
	}
	s, err := writeState(f.dir, seen.metrics.url, c, nodes)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, removeState(f.dir)) }()
	if err := describe(out, f.dir, s, address); err != nil {
		return err
	}
	for ctx.Err() == nil {
		if err := loadOnce(ctx, c, clients, seen); err != nil {
			return err
		}
	}
	seen.page.Close() // from now on, only this function changes the cluster
	var running []string
	for _, e := range c.Endpoints() {
		if e.State == cluster.Running {
			running = append(running, e.ID)
		}
	}
	return c.Stop(context.WithoutCancel(ctx), running)
}

func loadOnce(ctx context.Context, c *cluster.Cluster, clients load.Driver, seen observers) error {
	ctx, cancel := context.WithTimeout(ctx, loadRenewal)
	defer cancel()
	l, err := load.Start(ctx, load.Options{Driver: clients, Clients: upClients, Rate: upRate, OnDone: seen.done}, func() []load.Node {
		var nodes []load.Node
		for _, e := range present(c) {
			nodes = append(nodes, load.Node{ID: e.ID, URL: e.URL})
		}
		return nodes
	})
	if err != nil {
		return err
	}
	seen.page.Use(l)
	<-ctx.Done()
	l.Stop()
	return l.Err()
}

// describe prints where to reach the cluster and how to stop it.
func describe(out io.Writer, dir string, s upState, page string) error {
	var b strings.Builder
	for _, n := range s.Nodes {
		fmt.Fprintf(&b, "%s     %s\n", n.ID, n.URL)
	}
	fmt.Fprintf(&b, "proxy  %s\npage   %s\nload   %d operations a second; %s/metrics\nstop   %s\n%s\n", s.Proxy, page, upRate, s.Metrics, downCommand(dir), upReady)
	_, err := io.WriteString(out, b.String())
	return err
}
