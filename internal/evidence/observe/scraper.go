package observe

import (
	"cmp"
	"compress/gzip"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/pkg/bearer"
	"whitewater/pkg/harness/record"
)

// Target is the metrics page of one process. A restarted node keeps its name and may change its URL.
type Target struct {
	Node  string
	URL   string       // "http://host:port/metrics"
	Token bearer.Token // token that the page requires; "": none
	TLS   *tls.Config  // for Fetch, with a URL that begins with https://; a Scraper has its own
}

// ScraperOptions configure a Scraper. Targets is required; for the other fields the zero value means the default.
type ScraperOptions struct {
	Targets  func() []Target // called before each round of scrapes
	Interval time.Duration   // time between rounds; default 200ms
	Timeout  time.Duration   // time limit of one scrape; default 1s
	Names    []string        // metrics to keep; "*": all; default: those that the checks read
	Record   io.Writer       // receives each sample as a line of JSON; nil: none
	Logger   *slog.Logger    // nil discards

	// MaxInterval lets the time between rounds grow with the age of the scraper, from the 600th round on, up to this value; 0: it stays.
	MaxInterval time.Duration
	// TLS is used for URLs that begin with https://; nil: the defaults.
	TLS *tls.Config
	// Select replaces Names, for pages of any program. Their URLs are used as they are.
	Select *Selection
	// Forget keeps no samples in memory, so Samples returns none.
	Forget bool
	// OnSample is called with each sample, from the goroutine that has taken it; nil: nothing is called.
	OnSample func(Sample)
}

// denseRounds is the number of rounds before their interval begins to grow.
const denseRounds = 600

// intervalAt returns the time until the next round of a scraper that has run for some time.
func (o ScraperOptions) intervalAt(age time.Duration) time.Duration {
	return max(o.Interval, min(age/denseRounds, o.MaxInterval))
}

// Scraper scrapes its targets until Stop, and keeps every sample unless ScraperOptions.Forget is set.
type Scraper struct {
	options ScraperOptions
	client  *http.Client
	record  *record.Writer
	stop    context.CancelFunc
	wg      sync.WaitGroup

	mu       sync.Mutex // guards samples, busy, restarts
	restarts restarts
	samples  map[string][]Sample
	busy     map[string]bool // nodes whose regular scrape has not returned
}

// maxPageBytes bounds what is read of one page.
const maxPageBytes = 64 << 20

// scrapedMetrics returns the names of the node and proxy metrics that the checks use. A scraper asks for no others.
func scrapedMetrics() []string {
	return []string{
		startTime,
		"raft_monotonic_seconds",
		"raft_term",
		"raft_last_won_term",
		"raft_role",
		"raft_known_leader",
		"raft_first_log_index",
		"raft_last_log_index",
		"raft_durable_log_index",
		"raft_commit_index",
		"raft_applied_index",
		"raft_snapshot_index",
		"raft_elections_started_total",
		"raft_elections_finished_total",
		"raft_leader_changes_total",
		"raft_stepdowns_total",
		"raft_leaderless_seconds_total",
		"raft_leader_contact_age_seconds",
		"raft_quorum_contact_age_seconds",
		"raft_heartbeats_sent_total",
		"raft_heartbeats_received_total",
		"raft_heartbeats_per_second_max",
		"raft_append_entries_received_total",
		"raft_append_entries_replies_total",
		"raft_votes_total",
		"raft_proposals_total",
		"raft_proposals_pending",
		"chaosproxy_connections",
		"chaosproxy_connections_total",
		"chaosproxy_watch_frames_total",
		"chaosproxy_frames_affected_total",
		"chaosproxy_faults_active",
		"chaosproxy_faults_matched_total",
	}
}

// NewScraper starts a scraper.
func NewScraper(options ScraperOptions) (*Scraper, error) {
	if options.Targets == nil {
		return nil, errors.New("scraper without targets: set ScraperOptions.Targets")
	}
	options.Interval = cmp.Or(options.Interval, 200*time.Millisecond)
	options.Timeout = cmp.Or(options.Timeout, time.Second)
	if len(options.Names) == 0 {
		options.Names = scrapedMetrics()
	}
	if options.Logger == nil {
		options.Logger = slog.New(slog.DiscardHandler)
	}
	ctx, stop := context.WithCancel(context.Background())
	s := &Scraper{
		options:  options,
		client:   &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 2, DisableCompression: true, TLSClientConfig: options.TLS.Clone()}},
		record:   record.NewWriter(options.Record),
		stop:     stop,
		samples:  map[string][]Sample{},
		busy:     map[string]bool{},
		restarts: restarts{},
	}
	s.wg.Go(func() { s.run(ctx) })
	return s, nil
}

// run starts a round of scrapes every interval. It skips targets that have not answered the last round.
func (s *Scraper) run(ctx context.Context) {
	ticker := time.NewTicker(s.options.Interval)
	defer ticker.Stop()
	for began := time.Now(); ; {
		if interval := s.options.intervalAt(time.Since(began)); interval > s.options.Interval {
			ticker.Reset(interval)
		}
		for _, target := range s.options.Targets() {
			if s.begin(target.Node) {
				s.wg.Go(func() {
					defer s.end(target.Node)
					s.scrape(ctx, target)
				})
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// begin marks a periodic scrape of the node as in flight. It returns false if the previous one is still in flight.
func (s *Scraper) begin(node string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.busy[node] {
		return false
	}
	s.busy[node] = true
	return true
}

func (s *Scraper) end(node string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.busy[node] = false
}

// ScrapeNow scrapes one target immediately, for example before its process is killed. A failed scrape is kept as well.
func (s *Scraper) ScrapeNow(ctx context.Context, node string) (Sample, error) {
	targets := s.options.Targets()
	i := slices.IndexFunc(targets, func(t Target) bool { return t.Node == node })
	if i < 0 {
		return Sample{}, fmt.Errorf("scrape %s: it is not among the targets", node)
	}
	sample := s.scrape(ctx, targets[i])
	if sample.Err != "" {
		return sample, fmt.Errorf("scrape %s: %s", node, sample.Err)
	}
	return sample, nil
}

// scrape takes and keeps one sample.
func (s *Scraper) scrape(ctx context.Context, target Target) Sample {
	ctx, cancel := context.WithTimeout(ctx, s.options.Timeout)
	defer cancel()
	sample := Sample{Node: target.Node, Mono: record.Monotonic()}
	series, err := s.fetch(ctx, target)
	sample.ScrapeDuration = time.Duration(record.Monotonic() - sample.Mono)
	if err != nil {
		sample.Err = err.Error()
	} else {
		sample.setSeries(series)
		s.mu.Lock()
		s.restarts.date(&sample)
		s.mu.Unlock()
	}
	if err := s.record.Write(withoutIdleFaults(sample)); err != nil {
		s.options.Logger.Error("cannot record a sample", "node", target.Node, "err", err)
	}
	if s.options.OnSample != nil {
		s.options.OnSample(sample)
	}
	if s.options.Forget {
		return sample
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.samples[target.Node] = append(s.samples[target.Node], sample)
	return sample
}

// withoutIdleFaults leaves out the proxy's series of faults that are 0. There is one for each link, direction and type, which makes them
// most of a run's samples.
func withoutIdleFaults(s Sample) Sample {
	s.Series = maps.Clone(s.Series)
	maps.DeleteFunc(s.Series, func(key string, value float64) bool {
		isOfFault := strings.HasPrefix(key, "chaosproxy_faults_") || strings.HasPrefix(key, "chaosproxy_frames_affected_total")
		return isOfFault && value == 0
	})
	return s
}

func (s *Scraper) fetch(ctx context.Context, target Target) (map[string]float64, error) {
	if s.options.Select == nil {
		return fetch(ctx, s.client, target, s.options.Names)
	}
	return get(ctx, s.client, target, s.options.Select.accept(), func(page io.Reader) (map[string]float64, error) { return s.options.Select.read(target.Node, page) })
}

// Fetch reads the metrics of one process once. It returns the series that the checks use, by [Key].
func Fetch(ctx context.Context, target Target) (map[string]float64, error) {
	return FetchNamed(ctx, target, scrapedMetrics()...)
}

// FetchNamed is like [Fetch], for the metrics with these names.
func FetchNamed(ctx context.Context, target Target, names ...string) (map[string]float64, error) {
	return fetch(ctx, &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: target.TLS.Clone()}}, target, names)
}

func fetch(ctx context.Context, client *http.Client, target Target, names []string) (map[string]float64, error) {
	if slices.Contains(names, "*") {
		names = nil
	}
	target.URL += "?" + url.Values{"name[]": names}.Encode()
	return get(ctx, client, target, "", func(page io.Reader) (map[string]float64, error) {
		var text strings.Builder
		if _, err := io.Copy(&text, page); err != nil {
			return nil, err
		}
		keep := func(name string) bool { return names == nil || slices.Contains(names, name) }
		if series, ok := parsePlainPage(text.String(), keep); ok {
			return series, nil
		}
		return parsePage(strings.NewReader(text.String()), keep)
	})
}

func get(ctx context.Context, client *http.Client, target Target, accept string, read func(io.Reader) (map[string]float64, error)) (map[string]float64, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, target.URL, nil)
	if err != nil {
		return nil, err
	}
	if accept != "" {
		request.Header.Set("Accept", accept)
	}
	target.Token.Authorize(request)
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, errors.Join(fmt.Errorf("status %d", response.StatusCode), response.Body.Close())
	}
	page := response.Body
	if response.Header.Get("Content-Encoding") == "gzip" { // some servers compress although nobody has asked
		if page, err = gzip.NewReader(page); err != nil {
			return nil, errors.Join(err, response.Body.Close())
		}
	}
	series, err := read(http.MaxBytesReader(nil, page, maxPageBytes))
	if _, long := errors.AsType[*http.MaxBytesError](err); long {
		err = fmt.Errorf("the page is larger than %d MiB: export fewer series", maxPageBytes>>20)
	}
	return series, errors.Join(err, response.Body.Close())
}

// Samples returns all samples by node, in the order in which the scrapes began.
func (s *Scraper) Samples() map[string][]Sample {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make(map[string][]Sample, len(s.samples))
	for node, samples := range s.samples {
		samples = slices.Clone(samples)
		slices.SortStableFunc(samples, func(a, b Sample) int { return cmp.Compare(a.Mono, b.Mono) })
		all[node] = samples
	}
	return all
}

// Stop ends the scraping. It may be called more than once.
func (s *Scraper) Stop() {
	s.stop()
	s.wg.Wait()
	s.client.CloseIdleConnections()
}
