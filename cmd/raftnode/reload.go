package main

import (
	"context"
	"os"
)

// reloadOn reads the tokens and the certificates again after each signal, until ctx ends.
func (n *node) reloadOn(ctx context.Context, signals <-chan os.Signal) {
	for {
		select {
		case <-signals:
		case <-ctx.Done():
			return
		}
		if tokens := n.config.kv.Tokens; tokens != nil {
			tokens.Reload()
		}
		if n.identity != nil {
			n.identity.Reload()
		}
		n.logger.Info("received SIGHUP and read the token file and the TLS files, if there are any; SIGTERM stops the node")
	}
}

// watch runs a function that follows files. The function must return when its channel is closed.
func (n *node) watch(follow func(done <-chan struct{})) {
	ended := make(chan struct{})
	n.loops.Go(func() { follow(ended) })
	n.closers = append(n.closers, func() error { close(ended); return nil })
}
