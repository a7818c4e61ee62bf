package observe

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/harness/record"
)

// Deprecated: Use [Entry].
type Mark = Entry

// Deprecated: Use [ErrDamagedLine].
var ErrTornLine = ErrDamagedLine

// Deprecated: Use [ReadEvents].
func DecodeEvents(r io.Reader) ([]Event, error) { return decodeEvents(r) }

// FastSet returns the metrics that a Scraper keeps by default.
//
// Deprecated: Leave ScraperOptions.Names empty.
func FastSet() []string { return scrapedMetrics() }

// WriteSamples writes each sample as a line of JSON.
//
// Deprecated: Use [ScraperOptions.Record] or [record.Writer].
func WriteSamples(w io.Writer, samples []Sample) error {
	buffered := bufio.NewWriter(w)
	lines := record.NewWriter(buffered)
	for _, s := range samples {
		if err := lines.Write(s); err != nil {
			return fmt.Errorf("write sample of %s: %w", s.Node, err)
		}
	}
	return buffered.Flush()
}

// ReadSamples reads what WriteSamples or ScraperOptions.Record wrote, and returns it by node.
//
// Deprecated: Use [record.Reader].
func ReadSamples(r io.Reader) (map[string][]Sample, error) {
	samples, lines := map[string][]Sample{}, record.NewReader(r)
	for number := 1; ; number++ {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return samples, nil
		}
		var s Sample
		if err == nil {
			err = json.Unmarshal(line, &s)
		}
		if err != nil {
			return nil, fmt.Errorf("samples line %d: %w", number, err)
		}
		samples[s.Node] = append(samples[s.Node], s)
	}
}

// Latest returns the node's newest successful sample.
//
// Deprecated: Use [Scraper.Samples] or [Scraper.ScrapeNow].
func (s *Scraper) Latest(node string) (Sample, bool) {
	for _, sample := range slices.Backward(s.samplesOf(node)) {
		if sample.Err == "" {
			return sample, true
		}
	}
	return Sample{}, false
}

// Await waits for a successful sample of the node that began after the call and satisfies ok.
//
// Deprecated: Call [Scraper.ScrapeNow] in a loop.
func (s *Scraper) Await(ctx context.Context, node string, ok func(Sample) bool) (Sample, error) {
	from, seen := record.Monotonic(), 0
	ticker := time.NewTicker(followInterval)
	defer ticker.Stop()
	for {
		for _, sample := range s.samplesOf(node)[seen:] {
			seen++
			if sample.Mono >= from && sample.Err == "" && ok(sample) {
				return sample, nil
			}
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return Sample{}, fmt.Errorf("await a sample of %s: %w", node, ctx.Err())
		}
	}
}

// samplesOf needs no copy, because samples are only appended.
func (s *Scraper) samplesOf(node string) []Sample {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.samples[node]
}

// FeedOptions configures a Feed.
//
// Deprecated: Use [Follow].
type FeedOptions struct {
	Interval time.Duration // time between reads of the files; default 5ms
	Names    []string      // events to keep; default start, role, leader, vote, truncate, stop
	Logger   *slog.Logger  // nil discards
}

// Feed follows event logs while they grow. It keeps events without their entries.
//
// Deprecated: Use [Follow].
type Feed struct {
	options FeedOptions
	ctx     context.Context // ends when no more events will come; its cause says why
	end     context.CancelCauseFunc
	wg      sync.WaitGroup

	mu     sync.Mutex // guards events, leads, added
	events []Event
	leads  map[string]uint64 // the term in which a node leads
	added  chan struct{}     // closed and replaced with each event
}

var errFeedStopped = errors.New("the feed was stopped")

// NewFeed returns a Feed that follows no file yet.
//
// Deprecated: Use [Follow].
func NewFeed(options FeedOptions) *Feed {
	options.Interval = cmp.Or(options.Interval, followInterval)
	options.Logger = cmp.Or(options.Logger, slog.New(slog.DiscardHandler))
	if len(options.Names) == 0 {
		options.Names = []string{EventStart, EventRole, EventLeader, EventVote, EventTruncate, EventStop}
	}
	f := &Feed{options: options, leads: map[string]uint64{}, added: make(chan struct{})}
	f.ctx, f.end = context.WithCancelCause(context.Background())
	return f
}

// Add follows a node's event log from its beginning. The file need not exist yet.
func (f *Feed) Add(node, path string) {
	f.wg.Go(func() {
		log, ticker := growingLog{path: path}, time.NewTicker(f.options.Interval)
		defer ticker.Stop()
		for {
			select {
			case <-f.ctx.Done():
				return
			case <-ticker.C:
			}
			if err := log.read(f.keep); err != nil {
				f.options.Logger.Error("cannot read an event log", "node", node, "err", err)
				f.end(fmt.Errorf("event log of %s: %w", node, err))
				return
			}
		}
	})
}

func (f *Feed) keep(e Event) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case e.Event == EventRole && e.Role == RoleLeader:
		f.leads[e.Node] = e.Term
	case e.Event == EventRole, e.Event == EventStart, e.Event == EventStop:
		delete(f.leads, e.Node)
	}
	if slices.Contains(f.options.Names, e.Event) {
		e.Entries = nil
		f.events = append(f.events, e)
		close(f.added)
		f.added = make(chan struct{})
	}
}

// Position returns the position after the newest event.
func (f *Feed) Position() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.events)
}

// Events returns the events from a position on.
func (f *Feed) Events(position int) []Event {
	events, _ := f.from(position)
	return events
}

func (f *Feed) from(position int) (events []Event, added <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.events[min(position, len(f.events)):]), f.added
}

// Await waits for the first matching event from a position on. It returns the event and the position after it.
func (f *Feed) Await(ctx context.Context, position int, match func(Event) bool) (Event, int, error) {
	for {
		ended := context.Cause(f.ctx)
		events, added := f.from(position)
		for _, e := range events {
			position++
			if match(e) {
				return e, position, nil
			}
		}
		if err := cmp.Or(ended, ctx.Err()); err != nil {
			return Event{}, position, fmt.Errorf("await event: %w", err)
		}
		select {
		case <-added:
		case <-f.ctx.Done():
		case <-ctx.Done():
		}
	}
}

// Leader returns the node that leads in the highest term. A killed node counts as leader until it starts again.
func (f *Feed) Leader() (node string, term uint64, ok bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for n, t := range f.leads {
		if t > term {
			node, term, ok = n, t, true
		}
	}
	return node, term, ok
}

// Stop ends the Feed. It may be called again.
func (f *Feed) Stop() {
	f.end(errFeedStopped)
	f.wg.Wait()
}
