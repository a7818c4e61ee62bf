package cluster

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"time"

	"whitewater/pkg/harness/system"
)

// readyPoll is the time between two checks whether a node is ready.
const readyPoll = 20 * time.Millisecond

// readyLine returns a function that recognises a node's ready line. It returns nil if the system prints no such line.
func readyLine(r system.Ready) func(string) bool {
	if r.Output == "" {
		return nil
	}
	return regexp.MustCompile(r.Output).MatchString // cannot panic: package system has validated the pattern
}

// awaitService waits until the node's process can serve. The system file defines how to test this.
func (n *Node) awaitService(ctx context.Context) error {
	if n.spec.Ready.Output != "" {
		_, err := n.process.AwaitReady(ctx)
		return err
	}
	ticker := time.NewTicker(readyPoll)
	defer ticker.Stop()
	for {
		problem := n.serves(ctx)
		if problem == nil {
			return nil
		}
		select {
		case <-ticker.C:
		case <-n.process.Exited():
			return fmt.Errorf("%s ended before it was ready: %s", n.ID, n.process.ExitText())
		case <-ctx.Done():
			return fmt.Errorf("%s was not ready in time: %w; its logs are in %s", n.ID, problem, n.Dir)
		}
	}
}

// serves returns nil if the node can serve.
func (n *Node) serves(ctx context.Context) error {
	if n.spec.Ready.HTTP == "" {
		for _, address := range n.place.Listen {
			conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", address)
			if err != nil {
				return err
			}
			if err := conn.Close(); err != nil {
				return err
			}
		}
		return nil
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, n.spec.Ready.HTTP, nil)
	if err != nil {
		return err
	}
	response, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Do(request)
	if err != nil {
		return err
	}
	if err := response.Body.Close(); err != nil {
		return err
	}
	if response.StatusCode/100 != 2 {
		return fmt.Errorf("%s: status %d", n.spec.Ready.HTTP, response.StatusCode)
	}
	return nil
}
