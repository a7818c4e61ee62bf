package runner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"whitewater/pkg/harness/check"
)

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
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return page, err
	}
	response, err := client.Do(request)
	if err != nil {
		return page, err
	}
	status := response.StatusCode
	answer, err := io.ReadAll(io.LimitReader(response.Body, 16<<20))
	err = errors.Join(err, response.Body.Close())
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
