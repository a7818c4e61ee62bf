package up

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/network/web"
)

const (
	readyWait = 20 * time.Second
	readyPoll = 50 * time.Millisecond
)

// present returns the nodes that have been started at least once.
func present(c *cluster.Cluster) []cluster.Endpoint {
	return slices.DeleteFunc(c.Endpoints(), func(e cluster.Endpoint) bool { return !e.Started })
}

// awaitReady waits until every node serves clients, as far as the system file describes that.
func awaitReady(ctx context.Context, c *cluster.Cluster) error {
	ctx, cancel := context.WithTimeout(ctx, readyWait)
	defer cancel()
	ticker := time.NewTicker(readyPoll)
	defer ticker.Stop()
	client := &http.Client{Transport: web.Transport(c.Caller.TLS)}
	defer client.CloseIdleConnections()
	for _, e := range present(c) {
		for e.Up != "" && !ready(ctx, client, e.Up) {
			select {
			case <-ticker.C:
			case <-ctx.Done():
				return fmt.Errorf("%s is not ready after %v: see its stderr.log", e.ID, readyWait)
			}
		}
	}
	return nil
}

func ready(ctx context.Context, client *http.Client, url string) bool {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false
	}
	resp, err := client.Do(req)
	if err != nil {
		return false
	}
	return resp.Body.Close() == nil && resp.StatusCode/100 == 2
}
