package metric

import (
	"testing"
	"time"

	"whitewater/pkg/harness/record"
)

func TestAcross_AllowsTheRateForAllOfTheSkippedTime(t *testing.T) {
	skips := []record.Skip{{From: 11e9, To: 19e9, Skipped: time.Hour}}
	for name, c := range map[string]struct {
		rise    float64
		scrape  int
		outages []Outage
		broken  bool
	}{
		"at the rate":     {36_000, 2, nil, false},
		"faster":          {37_000, 2, []Outage{{"n2", 11e9, 12e9}}, true},
		"after a restart": {37_000, 3, nil, false},
		"with an outage":  {37_000, 2, []Outage{{"n1", 11e9, 12e9}}, false},
	} {
		w := NewWatch(Rule{MaxRate: new(10.0)})
		w.series[seriesID{"n1", "beats"}] = []reading{{10e9, 10e9, 0, 1}, {20e9, 20e9, c.rise, c.scrape}}
		if o, broken := w.Across(skips, c.outages); broken != c.broken {
			t.Errorf("%s: %+v", name, o)
		}
	}
}
