package main

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"whitewater/pkg/raft/storage/vfs"
)

// Keys fill a small disk. Deletes are accepted, and the node accepts writes again without a restart or any other help.
func TestFullDisk_DeletesLeadOut(t *testing.T) {
	t.Parallel()
	for name, capacity := range map[string]int64{"in snapshots": 4 << 20, "in the last segment": 1200 << 10} {
		t.Run(name, func(t *testing.T) {
			c, _, err := load([]string{"--id", "n1", "--peers", "n1=127.0.0.1:0", "--data-dir", "/data", "--min-free-bytes", "1MiB"}, nil)
			must(t, err)
			disk := vfs.NewMem()
			disk.Capacity, c.storage.FS = capacity, disk
			n, err := start(c, slog.New(slog.DiscardHandler), io.Discard)
			must(t, err)
			defer func() { must(t, n.stop("")) }()
			send := func(method string, key int, value string) int {
				response, _, err := ask(t.Context(), newClient(), method, fmt.Sprintf("http://%s/v1/kv/%d", n.http.Addr(), key), value, nil)
				must(t, err)
				return response.StatusCode
			}
			value, keys := strings.Repeat("v", 32<<10), 0
			for range 2 { // the second time, the deletes follow a compaction
				until(t, "a write to be accepted", func() bool { return send("PUT", 0, value) == http.StatusOK })
				for refusals := 0; refusals < 50; { // a snapshot in progress causes refusals too
					switch status := send("PUT", keys, value); status {
					case http.StatusOK:
						keys, refusals = keys+1, 0
					case http.StatusInsufficientStorage:
						refusals++
					default:
						t.Fatalf("PUT of key %d: status %d", keys, status)
					}
				}
				for ; keys >= 0; keys-- {
					if status := send("DELETE", keys, ""); status != http.StatusOK {
						t.Fatalf("DELETE of key %d: status %d", keys, status)
					}
				}
				keys = 0
			}
			until(t, "a write to be accepted", func() bool { return send("PUT", 0, value) == http.StatusOK })
		})
	}
}
