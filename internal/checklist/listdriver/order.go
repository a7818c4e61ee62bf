package listdriver

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
	"whitewater/internal/system"
)

// Order knows in which order the faults of a system are tried, and which can share a round.
type Order struct {
	sys     *system.System
	callers map[string][]string // of each service
}

// NewOrder learns from some faults which service calls which.
func NewOrder(sys *system.System, items []listed.Fault) Order {
	o := Order{sys, map[string][]string{}}
	for _, i := range items {
		if from, to := i.Aim.From, i.Aim.To; from != to && !slices.Contains(o.callers[to], from) {
			o.callers[to] = append(o.callers[to], from)
		}
	}
	return o
}

// Compare puts the more urgent fault first. A service is restarted before those that it calls, so that both fit into one round.
func (o Order) Compare(x, y listed.Fault) int {
	return cmp.Or(
		cmp.Compare(o.priority(x), o.priority(y)), cmp.Compare(o.depth(x.Service, nil), o.depth(y.Service, nil)), cmp.Compare(x.Service, y.Service),
		cmp.Compare(novelty(y.Aim.Then), novelty(x.Aim.Then)), cmp.Compare(y.Aim.Then, x.Aim.Then),
	)
}

// novelty is higher for the actions that reach handlers of their own. A closed connection mostly shows what a lost request or reply has.
func novelty(a request.Action) int {
	return slices.Index([]request.Action{request.Refuse, request.Abort, request.Lose}, a)
}

// priority puts dead connections off if the system promises no time. They then need rounds of their own, which often end their run.
func (o Order) priority(i listed.Fault) int {
	switch {
	case i.IsAtFixture: // after all others, in the order of their kinds
		return listed.Forgotten.Priority() + 1 + i.Kind.Priority()
	case i.Kind == listed.Dead && !o.sys.PromisesTime():
		return listed.LongPause.Priority()
	case i.Kind == listed.Restart:
		return listed.Kill.Priority()
	case i.Kind == listed.OnLink && len(i.Sites) > 0: // these are far quicker than crashes
		return listed.NotDone.Priority()
	}
	return i.Kind.Priority()
}

// depth returns the length of the longest chain of calls that ends at a service.
func (o Order) depth(service string, path []string) (depth int) {
	const deepest = 6
	for _, caller := range o.callers[service] {
		if !slices.Contains(path, caller) && len(path) < deepest {
			depth = max(depth, 1+o.depth(caller, append(slices.Clip(path), service)))
		}
	}
	return depth
}

// MayFollow reports whether a fault can come after another in one round. A restart would mend what the other has broken in a process.
func (o Order) MayFollow(earlier, later listed.Fault) bool {
	switch {
	case o.classOf(earlier) != o.classOf(later), later.Kind == listed.Migration:
		return false
	case o.classOf(later).Is(listed.Forgotten, listed.Dead): // these often warn, and take long to halve
		return false
	case !later.Kind.Restarts(), earlier.Kind == listed.Migration:
		return true
	case !earlier.Kind.Restarts(), earlier.Kind == listed.StartAlone && earlier.Service == later.Service:
		return false
	}
	return !slices.Contains(o.callers[earlier.Service], later.Service)
}

// classOf keeps the faults apart that need an instrument, or that would excuse the others.
func (o Order) classOf(i listed.Fault) listed.Kind {
	if i.EndsRun() || (i.Kind == listed.Dead && !o.sys.PromisesTime()) {
		return i.Kind
	}
	return ""
}
