package scenario

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/record"
)

// The effects of faults. A step can set a minimum for each.
const (
	effectHits    = "hits"       // messages, connections or file operations that the fault affected
	effectFired   = "fired"      // times that a trigger fired and its changes succeeded
	effectExits   = "exits"      // processes that ended
	effectStops   = "stops"      // processes that were paused
	effectBytes   = "bytes"      // unsynced bytes that a power loss removed
	effectLeaders = "leaders"    // leaders elected while the fault was active
	effectTerms   = "terms"      // terms begun in that time
	effectLost    = "lost_terms" // terms begun and ended in that time without a leader
)

// ledger contains every fault of a run and its effect.
type ledger struct {
	entries []*entry
}

// entry is a fault that is or was active.
type entry struct {
	check.Fault
	proxyFault
	action faultAction
	down   []string // nodes that must come back before the fault is over
	hits   float64  // hit count of the proxy or the disks when the fault began
	term   uint64   // the highest term at the beginning
}

// beginOnNodes picks nodes and records a process fault for them in the ledger. Call it just before injecting the fault.
func (r *run) beginOnNodes(ctx context.Context, st *Step, s Selector, from candidates) ([]string, *entry, error) {
	nodes, err := r.pick(ctx, st, s, from)
	if err != nil {
		return nil, nil, err
	}
	e, err := r.begin(ctx, st, s.String(), nodes, proxyFault{})
	return nodes, e, err
}

// begin records a step's fault in the ledger. Call it just before injecting the fault. target describes what the fault acts on.
func (r *run) begin(ctx context.Context, st *Step, target string, nodes []string, f proxyFault) (*entry, error) {
	var counts hits
	if len(f.links) > 0 {
		var err error
		if counts, err = r.hits(ctx); err != nil {
			return nil, err
		}
	}
	r.setMark()
	r.log.Info("fault begins", "fault", st.Name, "kind", st.key, "target", target, "nodes", nodes, "links", len(f.links))
	return r.ledger.begin(st, target, nodes, f, r.mark.snapshot, counts), nil
}

func (l *ledger) begin(st *Step, target string, nodes []string, f proxyFault, now cluster.Snapshot, counts hits) *entry {
	action, least := st.action.(faultAction), maps.Clone(st.Effect)
	if len(least) == 0 {
		least = map[string]float64{action.effects()[0]: 1}
	}
	e := &entry{
		Fault: check.Fault{
			Name: st.Name, Kind: st.key, Target: target, Nodes: nodes, Direction: f.direction, From: record.Monotonic(),
			Effect: map[string]float64{}, MinEffect: least,
		},
		proxyFault: f, action: action, down: slices.Clone(nodes), hits: counts.of(f), term: now.MaxTerm(),
	}
	for _, link := range f.links {
		if pair := [2]string{link.From, link.To}; !slices.Contains(e.Links, pair) { // a pair has a link for each peer port
			e.Links = append(e.Links, pair)
		}
	}
	l.entries = append(l.entries, e)
	return e
}

// exited records that a node has exited by itself, as expected. It is down until it is started again.
func (l *ledger) exited(node string, mono int64) {
	l.entries = append(l.entries, &entry{
		Fault: check.Fault{
			Name: "exit-" + node, Kind: check.FaultKill, Target: node, Nodes: []string{node}, From: mono,
			Effect: map[string]float64{effectExits: 1},
		},
		action: &kill{}, down: []string{node},
	})
}

// end measures the effects of faults that are over.
func (r *run) end(ctx context.Context, entries []*entry) error {
	var counts hits
	if slices.ContainsFunc(entries, func(e *entry) bool { return len(e.links) > 0 }) {
		var err error
		if counts, err = r.hits(ctx); err != nil {
			return err
		}
	}
	for _, e := range entries {
		e.end(r.cluster.Snapshot(), counts)
		r.log.Info("fault ends", "fault", e.Name, "effect", e.Effect)
	}
	return nil
}

func (e *entry) end(now cluster.Snapshot, counts hits) {
	e.To = record.Monotonic()
	if len(e.links) > 0 {
		e.Effect[effectHits] = counts.of(e.proxyFault) - e.hits
	}
	e.Effect[effectLeaders] = 0
	for _, election := range now.Elections {
		if election.Mono >= e.From && election.Mono <= e.To {
			e.Effect[effectLeaders]++
		}
	}
	e.Effect[effectTerms] = float64(max(now.MaxTerm(), e.term) - e.term)
	e.Effect[effectLost] = float64(lostTerms(e.term, now))
}

// lostTerms counts the terms that are higher than the given term and have ended without a leader.
func lostTerms(since uint64, now cluster.Snapshot) int {
	lost := 0
	for term := since + 1; term < now.MaxTerm(); term++ {
		if !slices.ContainsFunc(now.Elections, func(e cluster.Election) bool { return e.Term == term }) {
			lost++
		}
	}
	return lost
}

// active returns the active fault that the named step began, or an error if it has ended.
func (l *ledger) active(name string) (*entry, error) {
	for _, e := range l.open() {
		if e.Name == name {
			return e, nil
		}
	}
	return nil, fmt.Errorf("%s is no longer active: an earlier step has ended it", name)
}

// open returns the active faults.
func (l *ledger) open() []*entry {
	return slices.DeleteFunc(slices.Clone(l.entries), func(e *entry) bool { return e.To != 0 })
}

// endedBy returns the active faults that can be ended by the given kind of action.
func (l *ledger) endedBy(by ending) []*entry {
	return slices.DeleteFunc(l.open(), func(e *entry) bool { return e.action.endedBy() != by })
}

// back records that nodes are running again. It returns the faults whose nodes have now all come back. A restart also ends the pause of a
// node, because the new process is not paused.
func (l *ledger) back(by ending, nodes []string) []*entry {
	var over []*entry
	if by == byRestart {
		over = l.back(byResume, nodes)
	}
	for _, e := range l.endedBy(by) {
		e.down = slices.DeleteFunc(e.down, func(n string) bool { return slices.Contains(nodes, n) })
		if len(e.down) == 0 {
			over = append(over, e)
		}
	}
	return over
}

// faults returns all entries for package check.
func (l *ledger) faults() []check.Fault {
	var all []check.Fault
	for _, e := range l.entries {
		all = append(all, e.Fault)
	}
	return all
}

// hits are the proxy's counts of the effects of faults, by link and by kind of fault.
type hits map[string]map[string]float64

// hitSeries is the proxy's metric with these counts.
const hitSeries = "chaosproxy_faults_matched_total"

func (r *run) hits(ctx context.Context) (hits, error) {
	s, err := r.scraper.ScrapeNow(ctx, proxyName)
	if err != nil {
		return nil, fmt.Errorf("read the proxy's metrics: %w", err)
	}
	return hitsByLink(s), nil
}

func hitsByLink(s observe.Sample) hits {
	counts := hits{}
	for series, value := range s.Series {
		if !strings.HasPrefix(series, hitSeries+"{") {
			continue
		}
		link, kind := label(series, "link"), label(series, "fault")
		if counts[link] == nil {
			counts[link] = map[string]float64{}
		}
		counts[link][kind] += value
	}
	return counts
}

// label returns the value of a label in a series key. It does not handle escaped characters.
func label(series, name string) string {
	_, rest, _ := strings.Cut(series, name+`="`)
	value, _, _ := strings.Cut(rest, `"`)
	return value
}

// of returns the sum of the counts that belong to a fault.
func (h hits) of(f proxyFault) float64 {
	sum := 0.0
	for _, link := range f.links {
		for kind, n := range h[link.Name()] {
			if len(f.counted) == 0 || slices.Contains(f.counted, kind) {
				sum += n
			}
		}
	}
	return sum
}
