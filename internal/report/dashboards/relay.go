package dashboards

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Folder is where make watch and the runs find each other, in the working directory.
const Folder = ".watch"

const (
	discoveryTime  = 30 * time.Second // in which Prometheus must notice a relay
	scrapeInterval = time.Second      // of make watch; also how long its Prometheus waits for a page
	scrapeGap      = 5 * time.Second  // after so long without a scrape, nobody watches any more

	// firstScrapes is how often a cluster is scraped before its scenario begins. A dashboard shows a change only if it has seen the state
	// before it, at one of its own steps.
	firstScrapes = 3
	// lastScrapes is the same for the end.
	lastScrapes = 2
)

// IsWatched reports whether make watch runs for a folder.
func IsWatched(folder string) bool {
	entries, _ := os.ReadDir(folder) // without the folder, nobody watches
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		name, isMarker := strings.CutSuffix(e.Name(), ".pid")
		pid, err := strconv.Atoi(name)
		return isMarker && err == nil && pid > 0 && syscall.Kill(pid, 0) == nil
	})
}

// Relay serves the metrics of several clusters as one page. Several goroutines may use it.
type Relay struct {
	server  *http.Server
	served  sync.WaitGroup
	client  *http.Client
	targets string // the file with its address

	mu        sync.Mutex // guards the fields below
	clusters  []*Cluster
	next      *scrape                  // the next one that begins
	scrapedAt time.Time                // when the last scrape began that ended in time
	shownAt   map[*Cluster]time.Time   // the same for each cluster; at first, when it was added
	gaps      map[string]time.Duration // by cluster, the longest time without a scrape, if one was missed
}

// scrape is one request of Prometheus.
type scrape struct {
	ended    chan struct{}
	isInTime bool // valid after the end
}

func newScrape() *scrape { return &scrape{ended: make(chan struct{})} }

func newRelay() *Relay {
	return &Relay{
		client:  &http.Client{Transport: &http.Transport{DisableCompression: true, IdleConnTimeout: scrapeGap}},
		next:    newScrape(),
		shownAt: map[*Cluster]time.Time{},
		gaps:    map[string]time.Duration{},
	}
}

// Open starts a relay on loopback, and returns when Prometheus has scraped it.
func Open(ctx context.Context, folder string) (*Relay, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	r := newRelay()
	r.targets = filepath.Join(folder, fmt.Sprint(os.Getpid(), ".json"))
	r.server = &http.Server{Handler: http.HandlerFunc(r.serve), ReadHeaderTimeout: scrapeGap}
	first := r.next.ended
	r.served.Go(func() { _ = r.server.Serve(listener) }) // it ends with Close
	err = r.announce(listener.Addr().String())
	if err == nil && !await(ctx, first, discoveryTime) {
		err = fmt.Errorf("its Prometheus did not scrape this run within %v: read what make watch prints", discoveryTime)
	}
	if err != nil {
		r.Close()
		return nil, err
	}
	r.noteScrape(nil, time.Now()) // Prometheus is there, even if its first scrape was late
	return r, nil
}

// announce writes the file at once, because Prometheus reads it as soon as it appears.
func (r *Relay) announce(address string) error {
	text, err := json.Marshal([]map[string][]string{{"targets": {address}}})
	if err != nil {
		return err
	}
	unfinished := r.targets + ".new"
	return errors.Join(os.WriteFile(unfinished, text, 0o644), os.Rename(unfinished, r.targets))
}

// Close ends the relay.
func (r *Relay) Close() {
	_ = os.Remove(r.targets) // make watch may have removed it
	_ = r.server.Close()     // only Prometheus is connected
	r.served.Wait()
	r.client.CloseIdleConnections()
}

// Show adds a cluster, and waits until Prometheus has seen it. The function that it returns waits for the last scrapes, and removes it.
func (r *Relay) Show(ctx context.Context, c *Cluster) (hide func()) {
	r.mu.Lock()
	r.clusters = append(r.clusters, c)
	r.shownAt[c] = time.Now()
	r.mu.Unlock()
	r.awaitScrapes(ctx, firstScrapes)
	return func() {
		isEndSeen := r.awaitScrapes(ctx, lastScrapes)
		r.mu.Lock()
		defer r.mu.Unlock()
		if !isEndSeen && ctx.Err() == nil {
			r.noteGap(c, time.Since(r.shownAt[c]))
		}
		delete(r.shownAt, c)
		r.clusters = slices.DeleteFunc(r.clusters, func(other *Cluster) bool { return other == c })
	}
}

// Gaps returns the clusters of which Prometheus has missed a scrape, each with its longest time without one.
func (r *Relay) Gaps() map[string]time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.gaps)
}

// noteGap needs r.mu to be held.
func (r *Relay) noteGap(c *Cluster, gap time.Duration) { r.gaps[c.Name] = max(r.gaps[c.Name], gap) }

// awaitScrapes waits for scrapes that end in time. It returns false if Prometheus has stopped, or is too late again and again.
func (r *Relay) awaitScrapes(ctx context.Context, count int) bool {
	for count > 0 {
		r.mu.Lock()
		next := r.next
		patience := scrapeGap - time.Since(r.scrapedAt)
		r.mu.Unlock()
		if !await(ctx, next.ended, patience) {
			return false
		}
		if next.isInTime {
			count--
		}
	}
	return true
}

func await(ctx context.Context, done <-chan struct{}, within time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	select {
	case <-done:
		return true
	case <-ctx.Done():
		return false
	}
}

func (r *Relay) serve(w http.ResponseWriter, request *http.Request) {
	began := time.Now()
	r.mu.Lock()
	clusters := slices.Clone(r.clusters)
	present := r.next
	r.next = newScrape()
	r.mu.Unlock()
	defer close(present.ended)
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	_, err := w.Write(gather(r.client, clusters))
	hasGivenUp := request.Context().Err() != nil || time.Since(began) >= scrapeInterval
	present.isInTime = err == nil && !hasGivenUp
	if present.isInTime {
		r.noteScrape(clusters, began)
	}
}

func (r *Relay) noteScrape(clusters []*Cluster, began time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.scrapedAt = began
	for _, c := range clusters {
		before, isShown := r.shownAt[c]
		if !isShown {
			continue
		}
		if gap := began.Sub(before); gap.Round(scrapeInterval) > scrapeInterval {
			r.noteGap(c, gap)
		}
		r.shownAt[c] = began
	}
}
