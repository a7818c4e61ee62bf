package observe

import (
	"context"
	"io"

	"whitewater/internal/evidence/observe"
)

type (
	Entry = observe.Entry
	Event = observe.Event
	// Deprecated: Use [Follow].
	Feed = observe.Feed
	// Deprecated: Use [Follow].
	FeedOptions = observe.FeedOptions
	// Deprecated: Use [Entry].
	Mark           = observe.Mark
	Member         = observe.Member
	Sample         = observe.Sample
	Scraper        = observe.Scraper
	ScraperOptions = observe.ScraperOptions
	Selection      = observe.Selection
	Source         = observe.Source
	Status         = observe.Status
	StatusPage     = observe.StatusPage
	StatusReader   = observe.StatusReader
	Target         = observe.Target
)

const (
	EventAppend        = observe.EventAppend
	EventApply         = observe.EventApply
	EventCommit        = observe.EventCommit
	EventConfiguration = observe.EventConfiguration
	EventDurable       = observe.EventDurable
	EventInstall       = observe.EventInstall
	EventLeader        = observe.EventLeader
	EventRole          = observe.EventRole
	EventSnapshot      = observe.EventSnapshot
	EventStart         = observe.EventStart
	EventStop          = observe.EventStop
	EventTruncate      = observe.EventTruncate
	EventVote          = observe.EventVote
	EventWipe          = observe.EventWipe
	Joining            = observe.Joining
	Learner            = observe.Learner
	Leaving            = observe.Leaving
	RoleLeader         = observe.RoleLeader
	Voter              = observe.Voter
)

var (
	ErrDamagedLine = observe.ErrDamagedLine
	ErrGap         = observe.ErrGap
	// Deprecated: Use [ErrDamagedLine].
	ErrTornLine = observe.ErrTornLine
)

// Deprecated: Use [ReadEvents].
func DecodeEvents(r io.Reader) ([]Event, error) { return observe.DecodeEvents(r) }

func EachEvent(path string, visit func(Event)) error { return observe.EachEvent(path, visit) }

// Deprecated: Leave ScraperOptions.Names empty.
func FastSet() []string { return observe.FastSet() }

func Fetch(ctx context.Context, target Target) (map[string]float64, error) {
	return observe.Fetch(ctx, target)
}

func FetchNamed(ctx context.Context, target Target, names ...string) (map[string]float64, error) {
	return observe.FetchNamed(ctx, target, names...)
}

func Follow(ctx context.Context, logs map[string]string, handle func(Event)) error {
	return observe.Follow(ctx, logs, handle)
}

func Key(name string, labels ...string) string { return observe.Key(name, labels...) }

func Label(key, label string) (string, bool) { return observe.Label(key, label) }

// Deprecated: Use [Follow].
func NewFeed(options FeedOptions) *Feed { return observe.NewFeed(options) }

func NewScraper(options ScraperOptions) (*Scraper, error) { return observe.NewScraper(options) }

func NewStatusReader(pages []StatusPage) (*StatusReader, error) {
	return observe.NewStatusReader(pages)
}

func ReadEvents(path string) ([]Event, error) { return observe.ReadEvents(path) }

// Deprecated: Use [record.Reader].
func ReadSamples(r io.Reader) (map[string][]Sample, error) { return observe.ReadSamples(r) }

func StatusNames(ctx context.Context, page StatusPage) (map[string]any, error) {
	return observe.StatusNames(ctx, page)
}

// Deprecated: Use [ScraperOptions.Record] or [record.Writer].
func WriteSamples(w io.Writer, samples []Sample) error { return observe.WriteSamples(w, samples) }
