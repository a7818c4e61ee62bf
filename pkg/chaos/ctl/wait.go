package ctl

import (
	"context"
	"errors"
	"syscall"
	"time"
)

const (
	defaultWait  = 5 * time.Second
	dialInterval = 25 * time.Millisecond
)

// retryWhileRefused repeats a command while the server refuses connections, so that a script can start the proxy and control it in the
// next line. A refused request has changed nothing.
func retryWhileRefused(ctx context.Context, wait time.Duration, command func() error) error {
	deadline := time.Now().Add(wait)
	for {
		isLast := !time.Now().Before(deadline)
		err := command()
		if isLast || !errors.Is(err, syscall.ECONNREFUSED) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(dialInterval):
		}
	}
}
