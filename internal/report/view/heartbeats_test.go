package view

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/evidence/observe"
)

const tenth = 100 * time.Millisecond

// scraped is a sample of n1. Its times are tenths of a second.
type scraped struct {
	at, started, sent, peak float64
	role                    string
}

func builderWith(samples ...scraped) *heartbeatBuilder {
	b := newHeartbeatBuilder(0, 0)
	for _, s := range samples {
		b.add(observe.Sample{Node: "n1", Mono: int64(s.at) * int64(tenth), Start: s.started, Series: map[string]float64{
			"raft_monotonic_seconds":                    (s.at - s.started) / 10,
			observe.Key("raft_role", "role", s.role):    1,
			`raft_heartbeats_sent_total{peer="n2"}`:     s.sent,
			`raft_heartbeats_sent_total{peer="n3"}`:     s.sent / 2,
			`raft_heartbeats_per_second_max{peer="n2"}`: s.peak,
		}})
	}
	return b
}

// pass records heartbeats from n1 to n2, each with its reply and a request that has entries.
func (b *heartbeatBuilder) pass(tenths ...time.Duration) {
	for _, at := range tenths {
		b.record.add(Message{At: at * tenth, From: "n1", To: "n2", Method: "AppendEntries", Fields: map[string]any{"Entries": 0.0}})
		b.record.add(Message{At: at * tenth, From: "n2", To: "n1", Method: "AppendEntries", Reply: true})
		b.record.add(Message{At: at * tenth, From: "n1", To: "n2", Method: "AppendEntries", Fields: map[string]any{"Entries": 3.0}})
	}
}

// wantLine takes pairs of a time in tenths of a second and a value.
func wantLine(t *testing.T, name string, got []Point, pairs ...int64) {
	t.Helper()
	var want []Point
	for pair := range slices.Chunk(pairs, 2) {
		want = append(want, Point{time.Duration(pair[0]) * tenth, pair[1]})
	}
	if !slices.Equal(got, want) {
		t.Errorf("the %s are %v, want %v", name, got, want)
	}
}

func TestHeartbeats_CountTheLastSecondOfAShortLeader(t *testing.T) {
	b := builderWith(scraped{at: 30, sent: 3, peak: 3})
	b.led = map[string]ranges{"n1": {{10 * tenth, 14 * tenth}}, "n2": nil}
	b.record.add(Message{Method: "RequestVote"})
	b.pass(11, 12, 13)
	b.record.add(Message{At: 30 * tenth, Method: "RequestVote"})
	got := b.finish()
	wantLine(t, "counts", got.Counts["n1"], 10, 0, 11, 1, 12, 2, 13, 3, 14, -1)
	wantLine(t, "means", got.Rates["n1"])
	wantLine(t, "peaks", got.Peaks["n1"], 13, 3)
	wantLine(t, "points of the follower", slices.Concat(got.Counts["n2"], got.Rates["n2"], got.Peaks["n2"]))
}

func TestHeartbeats_CountNoMoreThanTheNode(t *testing.T) {
	b := builderWith(scraped{at: 30, sent: 3, peak: 2})
	b.led = map[string]ranges{"n1": {{0, 20 * tenth}}}
	b.pass(0, 9, 9, 20) // the proxy has read one early
	wantLine(t, "counts", b.finish().Counts["n1"], 0, 1, 9, 2, 19, 0, 20, -1)
}

func TestHeartbeats_AreAMeanWhereTheRecordCannotTell(t *testing.T) {
	for name, disturb := range map[string]func(*heartbeatBuilder){
		"a gap in the record": func(b *heartbeatBuilder) { b.record.noteGap() },
		"a fault of a link": func(b *heartbeatBuilder) {
			b.faults = []Fault{{From: 10 * tenth, To: 20 * tenth, Links: [][2]string{{"n1", "n2"}}}, {To: 40 * tenth, Links: [][2]string{{"n2", "n3"}}}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := builderWith(scraped{at: 40, sent: 8, peak: 4})
			b.led = map[string]ranges{"n1": {{0, 40 * tenth}}}
			b.pass(0, 10)
			disturb(b)
			b.pass(20, 20, 20, 30, 40)
			got := b.finish()
			wantLine(t, "counts", got.Counts["n1"], 0, 1, 10, -1, 30, 1, 40, -1)
			wantLine(t, "means", got.Rates["n1"], 10, 2, 30, -1)
		})
	}
}

func TestHeartbeats_MeansCoverOnlyTheTimeAsLeader(t *testing.T) {
	b := builderWith(
		scraped{at: 30, sent: 20, peak: 12}, scraped{at: 35, sent: 24, peak: 12}, scraped{at: 40, sent: 28, peak: 12},
		scraped{at: 45, sent: 29, peak: 12}, // a short rest joins the second before it
		scraped{at: 90, started: 50, sent: 4, peak: 4},
	)
	b.led = map[string]ranges{"n1": {{10 * tenth, 45 * tenth}, {60 * tenth, 64 * tenth}}}
	got := b.finish()
	wantLine(t, "means", got.Rates["n1"], 10, 10, 30, 6, 45, -1, 60, 4, 64, -1)
	wantLine(t, "peaks", got.Peaks["n1"], 30, 12)
	if want := (Range{0, 30 * tenth}); got.Peak != 12 || got.Busiest != want {
		t.Errorf("the caption has %d in %v, want 12 in %v", got.Peak, got.Busiest, want)
	}
}

func TestHeartbeats_OfALeaderThatCrashedBeforeAnyScrape(t *testing.T) {
	b := builderWith(scraped{at: 5})
	b.led = map[string]ranges{"n1": {{10 * tenth, 14 * tenth}}}
	b.faults = []Fault{{To: 20 * tenth, Links: [][2]string{{"n1", "n2"}}}}
	b.pass(10, 13, 13)
	b.record.add(Message{At: 30 * tenth, Method: "RequestVote"})
	wantLine(t, "means", b.finish().Rates["n1"], 10, 3, 14, -1)
}

func TestHeartbeats_OfSamplesAloneRunBetweenSightingsOfALeader(t *testing.T) {
	got := builderWith(
		scraped{at: 10, started: -100, sent: 50, peak: 9, role: "follower"}, // it has led before the first sample
		scraped{at: 20, started: -100, sent: 55, peak: 9, role: "leader"},
		scraped{at: 40, started: -100, sent: 71, peak: 9, role: "leader"},
		scraped{at: 90, started: -100, sent: 72, peak: 9, role: "follower"},
	).finish()
	wantLine(t, "means", got.Rates["n1"], 20, 8, 40, -1)
	wantLine(t, "peaks", got.Peaks["n1"])
	if got.Peak != 9 {
		t.Errorf("the peak is %d, want 9", got.Peak)
	}
}
