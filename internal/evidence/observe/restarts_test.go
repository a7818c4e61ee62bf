package observe

import (
	"testing"
	"time"
)

func TestRestarts_AreSeenWithoutAStartTime(t *testing.T) {
	r := restarts{}
	for _, s := range []struct{ at, uptime, process float64 }{
		{100, 0.1, 1},
		{101, 1.1, 1},
		{100.99, 1.09, 1}, // a scrape that was overtaken
		{102, 0.5, 2},
		{202, 99, 3}, // it is older than at its last sample, but too young
		{302, 199, 3},
	} {
		sample := Sample{Node: "n1", Mono: int64(s.at * 1e9), ScrapeDuration: 20 * time.Millisecond, Series: map[string]float64{uptime: s.uptime}}
		if r.date(&sample); sample.Start != s.process {
			t.Errorf("at %v s: process %v, want %v", s.at, sample.Start, s.process)
		}
	}
}
