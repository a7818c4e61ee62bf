package draw

import (
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
	toxics "whitewater/pkg/chaos/toxic"
)

// choosesRest decides whether a plan has an outage while the load rests.
func (t *timeline) choosesRest(d stage.Dice) bool {
	sys := t.drawer.System
	isPossible := sys.Has(system.TestCommands, system.Disk) && !sys.NeedsMajority && t.drawer.Allows(check.FaultKill)
	return isPossible && len(t.servers()) > 0 && d.Chance(0.3)
}

// servers returns a link to each service that others are known to call, and that the plan may take down.
func (t *timeline) servers() (links []fault.Ends) {
	var called []string
	for _, a := range t.known.Aims {
		isTarget := t.drawer.scope.Unlike && slices.Contains(serviceTargets(t.drawer.System), "1 "+a.To)
		if isTarget && a.From != selector.Clients && a.From != a.To && !a.FirstStart && !slices.Contains(called, a.To) {
			called = append(called, a.To)
			links = append(links, fault.Ends{To: selector.Of(a.To)})
		}
	}
	return links
}

// rest takes a server down while its callers have no work. Under load, the next request would show them that their connections have ended.
// Often their pools have been filled before, and must be filled again afterwards.
func (t *timeline) rest() {
	link := stage.OneOf(t.Dice, t.servers()...)
	floods := t.drawer.canFlood() && t.Chance(0.6)
	t.add(plan.Step{Action: &step.Await{Ops: 20}})
	if floods {
		t.flood(link)
	}
	t.add(plan.Step{Action: new(step.LoadDrain), Within: yamlfile.Duration(max(3*time.Second, 2*t.known.SuiteTime.Round(time.Second)))})
	t.pause += t.between(0.5, 1) // the workers finish what is queued
	down := t.takeDown(link.To.String())
	t.pause += t.between(0.1, 3)
	t.close(down)
	t.pause += t.between(0.1, 1)
	t.pace(step.LoadResume)
	if floods {
		t.flood(link)
	}
	t.await(&step.Await{Ops: 20}, 3)
}

// canFlood respects a limit that the user has set.
func (d Drawer) canFlood() bool {
	sys := d.System
	hasDrivers := sys.TestsFolder() != "" || len(sys.Tests.Services) > 0
	return hasDrivers && sys.Tests.Parallel == 0 && d.Allows("toxic")
}

// flood fills the pools of a server's callers. Its requests are slowed down, so that each needs a connection of its own.
func (t *timeline) flood(link fault.Ends) {
	const latency, length = 100 * time.Millisecond, 1500 * time.Millisecond
	t.count++
	slow := &episode{}
	t.start(slow, &fault.Toxic{Ends: link, Type: toxics.Latency, Attributes: map[string]float64{"latency": float64(latency.Milliseconds())}}, "")
	t.pace(step.LoadFlood)
	t.pause += length
	t.close(slow)
}
