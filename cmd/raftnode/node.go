package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/certs"
	"whitewater/pkg/kv"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
	"whitewater/pkg/raft/storage/vfs"
	"whitewater/pkg/raft/transport"
	"whitewater/pkg/wire"
)

// showTimeout is the longest time by which showDirectory delays the exit.
const showTimeout = 250 * time.Millisecond

// node is a running node with its parts.
type node struct {
	config      *config
	logger      *slog.Logger
	stdout      io.Writer
	incarnation string        // random id of this run
	drainTime   time.Duration // how long stop waits for clients' requests in progress
	registry    *prometheus.Registry

	rpc, http net.Listener
	identity  *certs.Identity // nil without TLS
	events    *events
	log       *storage.Log
	recovered storage.Recovered
	transport *transport.Transport
	replica   *raft.Replica
	service   *kv.Service
	calls     *wire.Server // serves the binary client protocol
	server    *http.Server

	configurations chan protocol.Configuration // for watchMembers; a newer one replaces an unread one
	failed         chan error                  // why a server has ended; has room for all servers, so that sending never blocks
	loops          sync.WaitGroup
	closers        []func() error // in start order; close runs them in reverse
}

// ended reports the end of a server.
func (n *node) ended(server string, err error) {
	n.failed <- fmt.Errorf("%s server ended: %w", server, err)
}

// watchLeadership passes changes of leadership to the service.
func (n *node) watchLeadership() {
	for {
		select {
		case change := <-n.replica.Leadership():
			n.service.LeadershipChanged(change.Term, change.Self)
		case <-n.replica.Done():
			return
		}
	}
}

// wait returns when the node must stop: with a reason if it was told to, or with an error if it failed.
func (n *node) wait(ctx context.Context) (string, error) {
	select {
	case <-ctx.Done():
		return "signal", nil
	case err := <-n.failed:
		return "", err
	case <-n.replica.Done():
		err := n.replica.Err()
		if errors.Is(err, protocol.ErrOtherDirectory) {
			err = errors.Join(n.config.explainOtherDirectory(err), n.bar(err))
			n.showDirectory()
		}
		return "", err
	}
}

// showDirectory calls each peer once. The call names this node's directory, so the survivors can tell the operator why it has stopped.
func (n *node) showDirectory() {
	ctx, cancel := context.WithTimeout(context.Background(), showTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, p := range n.config.peers {
		calls.Go(func() { _, _ = n.transport.Describe(ctx, p.id) }) // a peer that is down needs no news
	}
	calls.Wait()
}

// stop stops the node. If reason is not empty, the stop is graceful: the node transfers its leadership, waits up to drainTime for requests
// in progress, and writes the reason to the event log.
func (n *node) stop(reason string) error {
	var errs []error
	if reason != "" {
		n.handOver()
	}
	n.service.Stop()
	if reason != "" {
		ctx, cancel := context.WithTimeout(context.Background(), n.drainTime)
		defer cancel()
		for _, shutdown := range []func(context.Context) error{n.calls.Shutdown, n.server.Shutdown} {
			if err := shutdown(ctx); err != nil && !errors.Is(err, context.DeadlineExceeded) {
				errs = append(errs, fmt.Errorf("finish requests in progress: %w", err))
			}
		}
	}
	n.replica.Kill()
	if reason != "" {
		n.events.Record(raft.StopEvent(n.replica.Status().Term, reason))
	}
	return errors.Join(append(errs, n.close())...)
}

// handOver transfers the leadership if this node leads. Without a transfer, the other nodes would wait for an election timeout.
func (n *node) handOver() {
	ctx, cancel := context.WithTimeout(context.Background(), n.config.raft.ElectionTimeout)
	defer cancel()
	if err := n.replica.TransferLeadership(ctx, ""); err != nil && !errors.Is(err, protocol.ErrNotLeader) && !errors.Is(err, protocol.ErrTransferTarget) {
		n.logger.Info("stopping without a successor", "err", err)
	}
}

// close stops all parts, the last one first.
func (n *node) close() error {
	var errs []error
	for _, closePart := range slices.Backward(n.closers) {
		errs = append(errs, closePart())
	}
	n.loops.Wait()
	return errors.Join(errs...)
}

// diskFree returns how many bytes the disk of the data directory has left; 0 if that is not known.
func (n *node) diskFree() int64 {
	free, err := vfs.Disk().Free(n.config.storage.Dir)
	if err != nil {
		return 0 // storage.Log reports disk failures itself
	}
	return free
}

func ignoreClosed(closer func() error) func() error {
	return func() error {
		if err := closer(); err != nil && !errors.Is(err, net.ErrClosed) {
			return err
		}
		return nil
	}
}
