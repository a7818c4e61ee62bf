package stage

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/base/methodname"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/pkg/harness/record"
)

// The effects of faults. A step can set a minimum for each.
const (
	EffectHits    = "hits"       // messages, connections or file operations that the fault affected
	EffectFired   = "fired"      // times that a trigger fired and its changes succeeded
	EffectExits   = "exits"      // processes that ended
	EffectStops   = "stops"      // processes that were paused
	EffectBytes   = "bytes"      // unsynced bytes that a power loss removed, or bytes that were damaged
	EffectReaders = "readers"    // nodes that read their moved clock, or opened their damaged file
	EffectLeaders = "leaders"    // leaders elected while the fault was active
	EffectTerms   = "terms"      // terms begun in that time
	EffectLost    = "lost_terms" // terms begun and ended in that time without a leader
)

// Ledger contains every fault of a run and its effect.
type Ledger struct {
	entries []*Entry
}

// Entry is a fault that is or was active.
type Entry struct {
	check.Fault
	network.OnLinks
	Action   Fault
	Down     []string       // nodes that must come back before the fault is over
	Along    []string       // those of Nodes that the step has not named, but that share a disk with one that it has
	Parts    []cluster.Part // single processes that must come back
	Baseline float64        // what the fault's counter of hits showed when it began
	Spent    bool           // the fault does nothing more, so it keeps no node from starting

	lifted int64 // when the fault ceased to act, if that was before its entry is closed
	number int
	term   uint64 // the highest term at the beginning
}

// Disturbing is a fault whose kind does not say what it does to the network.
type Disturbing interface {
	// How completes "the network was disturbed by".
	How() string
}

// Target is what a fault acts on.
type Target struct {
	Text  string // as the scenario names it
	Nodes []string
	network.OnLinks
}

func (l *Ledger) begin(f Fault, st Step, on Target, now cluster.Snapshot, counts network.Hits) *Entry {
	least := maps.Clone(st.Effect)
	if len(least) == 0 {
		least = map[string]float64{f.Proof()[0]: 1}
	}
	e := &Entry{
		Fault: check.Fault{
			Name: st.Name, Kind: f.Key(), Target: on.Text, Nodes: on.Nodes, Direction: on.OneWay, From: record.Monotonic(),
			Effect: map[string]float64{}, MinEffect: least,
		},
		OnLinks: on.OnLinks, Action: f, Down: slices.Clone(on.Nodes), Baseline: counts.Of(on.OnLinks), number: len(l.entries), term: now.MaxTerm(),
	}
	if disturbing, ok := f.(Disturbing); ok {
		e.How = disturbing.How()
	}
	for _, link := range on.Affected {
		if pair := [2]string{link.From, link.To}; !slices.Contains(e.Links, pair) { // a pair has a link for each peer port
			e.Links = append(e.Links, pair)
		}
	}
	l.entries = append(l.entries, e)
	return e
}

// exited enters the exit of a node as a fault that began at that moment.
func (l *Ledger) exited(f Fault, exit cluster.Exit, now cluster.Snapshot) *Entry {
	e := l.begin(f, Step{Name: "exit-" + exit.Node}, Target{Text: exit.Node, Nodes: []string{exit.Node}}, now, network.Hits{})
	e.From, e.Effect[EffectExits] = exit.Mono, 1
	return e
}

// ID returns a name that no other fault of the run has. A repeated step gives its Name to several.
func (e *Entry) ID() string { return fmt.Sprint(e.Name, " ", e.number) }

// Lifted notes when the fault ceased to act, for an entry that is closed later.
func (e *Entry) Lifted(when int64) { e.lifted = when }

// end closes the entry with its effects.
func (e *Entry) end(now cluster.Snapshot, counts network.Hits) {
	e.To = cmp.Or(e.lifted, record.Monotonic())
	e.count(now, counts)
}

// count measures the effects that all faults have in common.
func (e *Entry) count(now cluster.Snapshot, counts network.Hits) {
	if len(e.Affected) > 0 {
		e.Effect[EffectHits] = counts.Of(e.OnLinks) - e.Baseline
	}
	e.UnseenMethod = methodname.Check(e.method(), counts.Methods)
	e.Effect[EffectLeaders] = 0
	for _, election := range now.Elections {
		if election.Mono >= e.From && election.Mono <= e.End() {
			e.Effect[EffectLeaders]++
		}
	}
	e.Effect[EffectTerms] = float64(max(now.MaxTerm(), e.term) - e.term)
	e.Effect[EffectLost] = float64(LostTerms(e.term, now))
}

// LostTerms counts the terms that are higher than the given term and have ended without a leader.
func LostTerms(since uint64, now cluster.Snapshot) int {
	lost := 0
	for term := since + 1; term < now.MaxTerm(); term++ {
		if !slices.ContainsFunc(now.Elections, func(e cluster.Election) bool { return e.Term == term }) {
			lost++
		}
	}
	return lost
}

// Active returns the active fault that the named step began, or an error if it has ended.
func (l *Ledger) Active(name string) (*Entry, error) {
	for _, e := range l.Open() {
		if e.Name == name {
			return e, nil
		}
	}
	if slices.ContainsFunc(l.entries, func(e *Entry) bool { return e.Name == name && e.Request != nil }) {
		return nil, fmt.Errorf("%s has already ended: a fault at a request ends by itself, unless it holds, kills or pauses and has no `for`", name)
	}
	return nil, fmt.Errorf("%s is no longer active: an earlier step has ended it", name)
}

// Open returns the active faults.
func (l *Ledger) Open() []*Entry {
	return slices.DeleteFunc(slices.Clone(l.entries), func(e *Entry) bool { return e.To != 0 })
}

// EndedBy returns the active faults that the given kind of step ends.
func (l *Ledger) EndedBy(by Ending) []*Entry {
	return slices.DeleteFunc(l.Open(), func(e *Entry) bool { return e.Action.EndedBy() != by })
}

// back records that nodes are running again. It returns the faults whose nodes have now all come back. A restart also ends the pause of a
// node, because the new process is not paused.
func (l *Ledger) back(by Ending, nodes []string) []*Entry {
	var over []*Entry
	if by == ByRestart {
		over = l.back(ByResume, nodes)
	}
	for _, e := range l.EndedBy(by) {
		e.Down = slices.DeleteFunc(e.Down, func(n string) bool { return slices.Contains(nodes, n) })
		e.Parts = slices.DeleteFunc(e.Parts, func(p cluster.Part) bool { return slices.Contains(nodes, p.Node) })
		if len(e.Down)+len(e.Parts) == 0 {
			over = append(over, e)
		}
	}
	return over
}

// Faults returns all faults, oldest first, without their effects.
func (l *Ledger) Faults() []check.Fault {
	var all []check.Fault
	for _, e := range l.entries {
		f := e.Fault
		f.Effect, f.MinEffect, f.Outages, f.Erred = nil, nil, nil, nil // these still change
		all = append(all, f)
	}
	return all
}
