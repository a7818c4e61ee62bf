package maelstrom

import (
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"os"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Try checks that a program works. It starts the program once for each of Nodes, by default only as n1, and stops when all are ready. Each
// process has a temporary working directory. Only the options Hub, Cluster and Program are required.
func Try(ctx context.Context, o RelayOptions) (err error) {
	if len(o.Nodes) == 0 {
		o.Nodes = []string{"n1"}
	}
	listeners, addresses := map[string]net.Listener{}, map[string]string{}
	for _, node := range o.Nodes {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return err
		}
		defer func() { _ = listener.Close() }() // its relay has closed it, if it has run
		listeners[node], addresses[node] = listener, listener.Addr().String()
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var ready atomic.Int64
	o.Stderr, o.Stdout = io.Discard, callback(func() {
		if ready.Add(1) == int64(len(o.Nodes)) {
			cancel()
		}
	})
	group, ctx := errgroup.WithContext(ctx)
	for _, node := range o.Nodes {
		group.Go(func() (err error) {
			o := o
			o.ID, o.Peers = node, maps.Clone(addresses)
			delete(o.Peers, node)
			if o.Dir, err = os.MkdirTemp("", "maelstrom"); err != nil {
				return err
			}
			return errors.Join(onOneThread(func() error { return runRelay(ctx, o, listeners[node]) }), os.RemoveAll(o.Dir))
		})
	}
	return group.Wait()
}

// callback is a writer that calls a function.
type callback func()

func (call callback) Write(b []byte) (int, error) {
	call()
	return len(b), nil
}
