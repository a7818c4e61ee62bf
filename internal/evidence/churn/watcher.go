package churn

import (
	"context"
	"crypto/tls"
	"slices"
	"sync"

	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/record"
)

// Watcher measures the churn of a running cluster from the metrics of its nodes. It keeps no samples, so it can scrape at the same rate
// for days.
type Watcher struct {
	targets func() []observe.Target
	scraper *observe.Scraper

	mu      sync.Mutex // guards the fields below
	waiting []reading  // those that a scrape in flight may still precede, by time
	meter   sampledMeter
	seenTo  int64 // the time of the last reading that the meter has got
}

// Watch scrapes nodes until [Watcher.Stop]. Counting begins with the first leader that it sees, or at [Watcher.Begin].
func Watch(targets func() []observe.Target, trust *tls.Config) (*Watcher, error) {
	w := &Watcher{targets: targets}
	scraper, err := observe.NewScraper(observe.ScraperOptions{
		Targets:  targets,
		Names:    sampledMetrics(),
		Interval: scrapeInterval,
		Timeout:  frozenAfter,
		TLS:      trust,
		Forget:   true,
		OnSample: w.take,
	})
	if err != nil {
		return nil, err
	}
	w.scraper = scraper
	return w, nil
}

// take holds a sample back until no earlier one can follow. A frozen node is known to be so only when its scrape has timed out.
func (w *Watcher) take(s observe.Sample) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.waiting = append(w.waiting, readingOf(s))
	slices.SortStableFunc(w.waiting, func(a, b reading) int { return Earlier(a.Sighting, b.Sighting) })
	w.passOnUntil(s.End() - int64(frozenAfter+frozenAfter/4))
}

func (w *Watcher) passOnUntil(moment int64) {
	for len(w.waiting) > 0 && w.waiting[0].At <= moment {
		r := w.waiting[0]
		r.At = max(r.At, w.seenTo) // on a busy host, a timeout can come late
		w.meter.see(r)
		w.seenTo = r.At
		w.waiting = w.waiting[1:]
	}
}

// Sync scrapes all nodes now. Afterwards, the figures include all that has happened before the call. Otherwise they lag by about a second.
func (w *Watcher) Sync(ctx context.Context) {
	var scrapes sync.WaitGroup
	for _, target := range w.targets() {
		scrapes.Go(func() { _, _ = w.scraper.ScrapeNow(ctx, target.Node) }) // the sample keeps the error
	}
	scrapes.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.passOnUntil(record.Monotonic())
}

// Begin starts to count now, for a cluster that was running before. If it has no leader, the time without one begins here.
func (w *Watcher) Begin(ctx context.Context) {
	w.Sync(ctx)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.meter.begin(w.seenTo)
}

// Churn returns the figures so far, or nil if counting has not begun.
func (w *Watcher) Churn() *Churn {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.meter.churn(w.seenTo)
}

// Reigns returns the leaders that a sample has seen.
func (w *Watcher) Reigns() []Reign {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.meter.meter.Reigns(w.seenTo)
}

// Stop ends the scraping. It may be called more than once.
func (w *Watcher) Stop() { w.scraper.Stop() }
