package judge

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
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
			if strings.HasPrefix(series, connectionSeries+"{") && value > 0 && isBetweenNodes(series) {
				return false
			}
		}
		return true
	}
	return false
}

// isBetweenNodes reports whether a series belongs to a link through which a node calls another one.
func isBetweenNodes(series string) bool {
	name, _ := observe.Label(series, "link")
	pair, _, _ := strings.Cut(name, " ")
	from, to, _ := strings.Cut(pair, "->")
	return from != to && from != record.Clients
}

// judgeSilence handles faults of links in a run whose nodes never called each other through the proxy. That is harmless only where the
// harness itself carries all their messages. Other nodes have probably found a way past the proxy.
func (r *faultReach) judgeSilence(faults []check.Fault) []check.Fault {
	if r.system.Traits().Piped || r.format == 0 && len(r.course.Nodes) > 0 && r.course.Nodes[0].Messages != "" {
		return r.withoutHits(faults)
	}
	for i, f := range faults {
		faults[i].Bypassed = f.BetweenNodes()
	}
	if slices.ContainsFunc(faults, func(f check.Fault) bool { return f.Bypassed }) {
		r.flaws = append(r.flaws, check.Finding{
			Check: runfolder.LinkFaults, Verdict: check.Unknown,
			Summary: "no node called another through the proxy, so the faults between them cut nothing: in the system file, " +
				"give the nodes each other's ${addr.PORT} instead of ${listen.PORT}, or set `redirect: true`",
		})
	}
	return faults
}

// withoutHits removes the required minimum of hits from link faults. It is used when the nodes never called each other. It adds a finding
// that explains this.
func (r *faultReach) withoutHits(faults []check.Fault) []check.Fault {
	onLinks := false
	for _, f := range faults {
		if _, needed := f.MinEffect[stage.EffectHits]; needed && len(f.Links) > 0 {
			delete(f.MinEffect, stage.EffectHits)
			onLinks = true
		}
	}
	if onLinks {
		r.flaws = append(r.flaws, check.Finding{
			Check: runfolder.LinkFaults, Verdict: check.NotObserved, Summary: "the nodes never called each other, so the faults between them had nothing to act on",
		})
	}
	return faults
}
