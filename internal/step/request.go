package step

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"whitewater/internal/stage"
)

const (
	requestRetry     = 20 * time.Millisecond // pause between attempts
	requestTimeout   = 2 * time.Second       // time limit of one attempt
	maxResponseBytes = 16 << 20
)

// newClient returns a new HTTP client. The caller must close its idle connections.
func newClient() *http.Client { return &http.Client{Transport: &http.Transport{}} }

// send sends one request to a node's client API.
func send(ctx context.Context, client *http.Client, method, url string, body []byte) (status int, answer []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	resp, err := client.Do(req)
	if err != nil {
		return 0, nil, err
	}
	answer, err = io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes))
	return resp.StatusCode, answer, errors.Join(err, resp.Body.Close())
}

// sendUntil repeats a request until the status of the response equals "want". If time runs out, the error contains the last response.
func sendUntil(ctx context.Context, client *http.Client, method, url string, body []byte, want int) error {
	var last error
	for {
		attempt, cancel := context.WithTimeout(ctx, requestTimeout)
		status, answer, err := send(attempt, client, method, url, body)
		cancel()
		if err == nil && status == want {
			return nil
		}
		if err == nil {
			err = fmt.Errorf("status %d: %s", status, answer)
		}
		if last == nil || ctx.Err() == nil { // otherwise err only says that time has run out
			last = err
		}
		if stage.Sleep(ctx, requestRetry) != nil {
			return fmt.Errorf("%s %s: %w (%w)", method, url, last, ctx.Err())
		}
	}
}

// anyURL returns the base URL of the i-th running node; after the last one it continues with the first. It returns "" if none runs.
func anyURL(s *stage.Stage, i int) string {
	running := s.Nodes(stage.IsRunning)
	if len(running) == 0 {
		return ""
	}
	return s.Endpoint(running[i%len(running)]).URL
}
