package scenario

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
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
		if sleepUntil(ctx, time.Now().Add(requestRetry)) != nil {
			return fmt.Errorf("%s %s: %w (%w)", method, url, last, ctx.Err())
		}
	}
}

// url returns the base URL of a node's client API.
func (r *run) url(node string) string {
	all := r.cluster.Endpoints()
	return all[slices.IndexFunc(all, func(e cluster.Endpoint) bool { return e.ID == node })].URL
}

// anyURL returns the base URL of the i-th running node; after the last one it continues with the first. It returns "" if none runs.
func (r *run) anyURL(i int) string {
	running := r.nodes(isRunning)
	if len(running) == 0 {
		return ""
	}
	return r.url(running[i%len(running)])
}

// logPage is the number of entries in one response.
const logPage = 1000

// fetchLog reads a node's durable log, from the first entry that it still has to the last. If the node compacts the log in the
// meantime, fetchLog begins again.
func fetchLog(ctx context.Context, client *http.Client, base string) (check.Log, error) {
	var log check.Log
	for next := uint64(1); ; {
		url := fmt.Sprintf("%s/v1/log?from=%d&limit=%d", base, next, logPage)
		page, err := fetchPage(ctx, client, url)
		if err != nil {
			return log, fmt.Errorf("get %s: %w", url, err)
		}
		switch {
		case page.First < next, len(page.Entries) > 0 && page.Entries[0].Index != page.First:
			return log, fmt.Errorf("get %s: the first entry has index %d, but the response says %d", url, firstOf(page), page.First)
		case page.First > next || next == 1:
			log = page
		default:
			log.Entries = append(log.Entries, page.Entries...)
		}
		if len(page.Entries) == 0 {
			return log, nil
		}
		next = log.First + uint64(len(log.Entries))
	}
}

// firstOf returns the index of the first entry; 0 if there is none.
func firstOf(log check.Log) uint64 {
	if len(log.Entries) == 0 {
		return 0
	}
	return log.Entries[0].Index
}

func fetchPage(ctx context.Context, client *http.Client, url string) (page check.Log, err error) {
	status, answer, err := send(ctx, client, http.MethodGet, url, nil)
	if err != nil {
		return page, err
	}
	if status != http.StatusOK {
		return page, fmt.Errorf("status %d: %s", status, answer)
	}
	if err := json.Unmarshal(answer, &page); err != nil {
		return page, fmt.Errorf("the response is not the JSON of a log: %w", err)
	}
	return page, nil
}
