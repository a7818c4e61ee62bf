package console

import (
	"bufio"
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// TestFeed_Repeats: a page hears from the console although nothing changes. Otherwise it would take the connection for lost.
func TestFeed_Repeats(t *testing.T) {
	f := newFeed()
	f.publish(&State{Headline: "The end."})
	server := httptest.NewServer(http.HandlerFunc(f.serveEvents))
	t.Cleanup(server.Close)
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second) // the patience of the page
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, server.URL, nil)
	if err != nil {
		t.Fatal(err)
	}
	response, err := server.Client().Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	lines := bufio.NewScanner(response.Body)
	for range 3 { // a state, an empty line, and the state again
		if !lines.Scan() {
			t.Fatalf("the state came only once: %v", lines.Err())
		}
	}
}
