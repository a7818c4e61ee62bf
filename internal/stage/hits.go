package stage

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
)

// OnLinks describes the part of a fault that the proxy carries out.
type OnLinks struct {
	Affected []cluster.Link
	OneWay   string        // partitions only: see check.Fault.Direction
	Counted  []string      // names under which the proxy counts the fault's hits; empty: all
	Undo     chaos.Changes // changes that end the fault
}

// Hits are the proxy's counts of the effects of faults, by link and by kind of fault.
type Hits map[string]map[string]float64

const (
	hitSeries = "chaosproxy_faults_matched_total"
	hitsTime  = 10 * time.Second // long, so that a busy machine can answer
)

func (n Network) hits(ctx context.Context, proxyURL string) (Hits, error) {
	ctx, cancel := context.WithTimeout(ctx, hitsTime)
	defer cancel()
	series, err := observe.Fetch(ctx, observe.Target{URL: proxyURL + "/metrics", Token: n.Token})
	if err != nil {
		return nil, fmt.Errorf("read the proxy's metrics: %w", err)
	}
	return hitsByLink(series), nil
}

func hitsByLink(series map[string]float64) Hits {
	counts := Hits{}
	for key, value := range series {
		if !strings.HasPrefix(key, hitSeries+"{") {
			continue
		}
		link, _ := observe.Label(key, "link")
		kind, _ := observe.Label(key, "fault")
		if counts[link] == nil {
			counts[link] = map[string]float64{}
		}
		counts[link][kind] += value
	}
	return counts
}

// Of returns the sum of the counts that belong to a fault.
func (h Hits) Of(f OnLinks) float64 {
	sum := 0.0
	for _, link := range f.Affected {
		for kind, n := range h[link.Name()] {
			if len(f.Counted) == 0 || slices.Contains(f.Counted, kind) {
				sum += n
			}
		}
	}
	return sum
}
