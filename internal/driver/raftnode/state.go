package raftnode

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// logPage is the number of entries in one response.
const logPage = 1000

// Log reads a node's durable log, from the first entry that it still has to the last. If the node compacts the log in the
// meantime, Log begins again.
func (d RaftNode) Log(ctx context.Context, node load.Node) (log check.Log, err error) {
	err = d.LogPages(ctx, node, func(page check.Log, first bool) {
		if first {
			log = page
		} else {
			log.Entries = append(log.Entries, page.Entries...)
		}
	})
	return log, err
}

// LogPages is like Log, but calls visit with each page and keeps none. A page with "first" set replaces all pages before it.
func (d RaftNode) LogPages(ctx context.Context, node load.Node, visit func(page check.Log, first bool)) error {
	client := &http.Client{Transport: web.Transport(d.TLS)}
	defer client.CloseIdleConnections()
	for next := uint64(1); ; {
		url := fmt.Sprintf("%s/v1/log?from=%d&limit=%d", node.URL, next, logPage)
		var page check.Log
		if err := getJSON(ctx, client, url, &page); err != nil {
			return fmt.Errorf("get %s: %w", url, err)
		}
		if page.First < next || len(page.Entries) > 0 && page.Entries[0].Index != page.First {
			return fmt.Errorf("get %s: the first entry has index %d, but the response says %d", url, firstOf(page), page.First)
		}
		visit(page, page.First > next || next == 1)
		if len(page.Entries) == 0 {
			return nil
		}
		next = page.First + uint64(len(page.Entries))
	}
}

// firstOf returns the index of the first entry; 0 if there is none.
func firstOf(log check.Log) uint64 {
	if len(log.Entries) == 0 {
		return 0
	}
	return log.Entries[0].Index
}

// directoriesTime is the time limit for one node, so that there is time left to ask the others.
const directoriesTime = 2 * time.Second

// Directories returns the id of each member's data directory, if the node's configuration is committed.
func (d RaftNode) Directories(ctx context.Context, node load.Node) (map[string]string, error) {
	client := &http.Client{Transport: web.Transport(d.TLS), Timeout: directoriesTime}
	defer client.CloseIdleConnections()
	var body struct {
		Committed bool
		Members   []struct{ ID, Directory string }
	}
	if err := getJSON(ctx, client, node.URL+"/v1/members", &body); err != nil || !body.Committed {
		return nil, err
	}
	ids := map[string]string{}
	for _, m := range body.Members {
		ids[m.ID] = m.Directory
	}
	return ids, nil
}

func getJSON(ctx context.Context, client *http.Client, url string, into any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	answer, err := io.ReadAll(io.LimitReader(response.Body, 16<<20))
	if err = errors.Join(err, response.Body.Close()); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("status %d: %s", response.StatusCode, answer)
	}
	if err := json.Unmarshal(answer, into); err != nil {
		return fmt.Errorf("the response is not the expected JSON: %w", err)
	}
	return nil
}
