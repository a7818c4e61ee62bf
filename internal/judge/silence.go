package judge

import (
	"slices"
	"strings"

	"whitewater/internal/stage"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/observe"
)

// connectionSeries is the proxy's metric with the connections between nodes.
const connectionSeries = "chaosproxy_connections_total"

// silent reports whether no node has ever called another one, according to the last sample of the proxy's metrics.
func silent(proxy []observe.Sample) bool {
	for _, s := range slices.Backward(proxy) {
		if s.Err != "" {
			continue
		}
		for series, value := range s.Series {
			if strings.HasPrefix(series, connectionSeries+"{") && value > 0 {
				return false
			}
		}
		return true
	}
	return false
}

// withoutHits removes the required minimum of hits from link faults. It is used when the nodes never called each other. It adds a finding
// that explains this.
func (r *run) withoutHits(faults []check.Fault) []check.Fault {
	onLinks := false
	for _, f := range faults {
		if _, needed := f.MinEffect[stage.EffectHits]; needed && len(f.Links) > 0 {
			delete(f.MinEffect, stage.EffectHits)
			onLinks = true
		}
	}
	if onLinks {
		r.findings = append(r.findings, check.Finding{
			Check: "link-faults", Verdict: check.NotObserved, Summary: "the nodes never called each other, so the faults between them had nothing to act on",
		})
	}
	return faults
}
