package validate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// calm returns the states between the start of the nodes and the first fault.
func (r *run) calm() []runfolder.State {
	return slices.DeleteFunc(slices.Clone(r.states), func(s runfolder.State) bool {
		return s.Start == 0 || len(r.course.Faults) > 0 && s.At >= r.course.Faults[0].From
	})
}

// status returns the rows for the leader, the term and the commit index.
func (r *run) status() Table {
	if (r.sys.Nodes == 1 || r.sys.Has(system.Services)) && !slices.ContainsFunc(r.sys.Kinds(), func(own *system.System) bool { return len(own.Status) > 0 }) {
		return nil
	}
	var t Table
	calm := r.calm()
	for _, part := range []struct {
		ability system.Ability
		look    func([]runfolder.State) (seen string, works bool)
	}{{system.Leader, r.oneLeader}, {system.Term, r.terms}, {system.Commit, commits}} {
		row := Row{Name: part.ability.Key(), Result: Works, Ability: part.ability}
		if !r.sys.Has(part.ability) {
			row = undescribed(row.Name, part.ability)
		} else if len(calm) < 2 || part.ability == system.Commit && !r.course.Served {
			row.Result, row.Seen = Unknown, "the clients did not run"
		} else if seen, works := part.look(calm); works {
			row.Seen = seen
		} else if part.ability == system.Commit && !r.sys.Has(system.Clients) && unread(calm) == "" {
			row.Result, row.Seen = Untried, "it did not rise, but the drivers may not have written"
		} else {
			row.Result, row.Seen, row.Advice = Fails, cmp.Or(unread(calm), seen), "correct `"+row.Name+"`"
		}
		t = append(t, row)
	}
	return t
}

// unread returns the problem of a node whose status could not be read in any of the states.
func unread(states []runfolder.State) string {
	for _, n := range states[len(states)-1].Nodes {
		if !slices.ContainsFunc(states, func(s runfolder.State) bool {
			return slices.ContainsFunc(s.Nodes, func(o runfolder.Node) bool { return o.ID == n.ID && o.Unread == "" })
		}) {
			return n.ID + ": " + n.Unread
		}
	}
	return ""
}

// oneLeader demands exactly one leader, or one in each group, in most states. The others may show an election.
// A state that rightly shows no leader does not count, because a stall of the host can make an election last.
func (r *run) oneLeader(states []runfolder.State) (string, bool) {
	var good, bad int
	var one, other string
	for _, s := range states {
		if seen, ok := leadersOf(s); ok {
			good, one = good+1, seen
		} else {
			other = seen
			if !r.isLeaderless(s) {
				bad++
			}
		}
	}
	if good <= bad {
		return other, false
	}
	return one, unread(states) == ""
}

// isLeaderless reports whether no node says that it leads, and the clients agree: no write succeeded around that time.
func (r *run) isLeaderless(s runfolder.State) bool {
	const around = int64(time.Second / 2) // the journal has a state each second
	leads := func(n runfolder.Node) bool { return n.Leads }
	wrote := func(op load.Operation) bool {
		return op.Kind.Write() && op.Outcome == load.OK && op.Return > s.At-around && op.Return < s.At+around
	}
	hasClients := r.sys.Has(system.Clients) && r.course.Served
	return hasClients && !slices.ContainsFunc(s.Nodes, leads) && !slices.ContainsFunc(r.history, wrote)
}

// leadersOf describes who leads in a state, and reports whether that is as it should be.
func leadersOf(s runfolder.State) (string, bool) {
	members, leaders := map[string][]string{}, map[string][]string{} // by group
	for _, n := range s.Nodes {
		if members[n.Group] = append(members[n.Group], n.ID); n.Leads {
			leaders[n.Group] = append(leaders[n.Group], n.ID)
		}
	}
	if len(members) > 1 {
		delete(members, "") // such as routers
	}
	var seen []string
	for _, group := range slices.Sorted(maps.Keys(members)) {
		switch all, leading := strings.Join(members[group], ", "), strings.Join(leaders[group], ", "); {
		case len(leaders[group]) > 1:
			return leading + " say at the same time that they lead; shards need `groups`, or `group` under `status`, to tell them apart", false
		case group == "" && leading == "":
			return "no node says that it leads", false
		case group == "":
			return leading + " leads, and no other node", true
		case leading == "":
			return "no node of the group " + all + " says that it leads", false
		default:
			seen = append(seen, leading+" leads "+all)
		}
	}
	slices.Sort(seen)
	return strings.Join(seen, "; "), len(seen) > 0
}

// terms demands that the term is above 0, and that it rises if another node is elected.
func (r *run) terms(calm []runfolder.State) (string, bool) {
	term := func(n runfolder.Node) uint64 { return n.Term }
	first, last := highest(calm[:1], term), highest(r.states, term)
	switch {
	case last == 0:
		return "it is always 0", false
	case last > first:
		return fmt.Sprintf("rose from %d to %d", first, last), true
	}
	if f, ok := r.fault(stepLeader); ok && r.failure(stepElected) == "" && f.Effect["leaders"] > 0 {
		return fmt.Sprintf("it stayed %d although another node was elected", last), false
	}
	return fmt.Sprint(last), true
}

func commits(calm []runfolder.State) (string, bool) {
	commit := func(n runfolder.Node) uint64 { return n.Commit }
	first, last := highest(calm[:1], commit), highest(calm, commit)
	if last == first {
		return fmt.Sprintf("it stayed %d while clients wrote", last), false
	}
	return fmt.Sprintf("rose from %d to %d while clients wrote", first, last), true
}

func highest(states []runfolder.State, of func(runfolder.Node) uint64) (most uint64) {
	for _, s := range states {
		for _, n := range s.Nodes {
			most = max(most, of(n))
		}
	}
	return most
}
