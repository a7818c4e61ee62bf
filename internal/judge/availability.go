package judge

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/uptime"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// availability holds the load to the limits under `expect`.
type availability struct {
	*facts
	requests *testRequests
	cpu      *cpuWaits
}

// demandsOnlyShareOfClients reports whether [check.Availability] is all that the scenario asks for.
func (fs *facts) demandsOnlyShareOfClients() bool {
	x := fs.plan.Expect
	return fs.system.Has(system.Clients) && x.Availability > 0 && x.Latency == 0 && x.LongestOutage == 0
}

// findings judges only a whole run, because later requests change a share.
func (a *availability) findings(ctx context.Context, e *check.Run) ([]check.Finding, error) {
	x := a.plan.Expect
	if !plan.LimitsErrors(a.plan) || a.demandsOnlyShareOfClients() || !a.course.Served || a.cutShort() {
		return nil, nil
	}
	seen, err := a.load(e)
	if err != nil {
		return nil, err
	}
	seen.Faults = a.faults()
	limits := uptime.Limits{Share: x.Availability, Latency: time.Duration(x.Latency), Outage: time.Duration(x.LongestOutage)}
	f := uptime.Check(seen, limits).Judge(ctx, e)
	if f.Verdict == check.Fail {
		seen.Host = hostDelays{cpu: a.cpu, waits: a.cpu.withoutCPU(), starved: a.cpu.starvedSpans()}
		if uptime.Check(seen, limits).Judge(ctx, e).Verdict != check.Fail {
			f.RestsOn = excuseCPU
		}
	}
	return []check.Finding{f}, nil
}

// load returns the operations of the built-in clients or, without these, the requests of the tests.
func (a *availability) load(e *check.Run) (seen uptime.Load, err error) {
	if !a.system.Has(system.Clients) {
		return a.requests.read()
	}
	wasCut := check.CutOff(e)
	for _, op := range e.History {
		q := uptime.Request{Name: "a " + string(op.Kind), Sent: op.Call, Ended: op.Ended()}
		if wasCut(op) {
			q.Outcome = uptime.LeftOut
		} else if op.Outcome != load.OK {
			q.Outcome = uptime.Failed
			q.How = "did not succeed"
		}
		if op.Requested() {
			seen.Requests = append(seen.Requests, q)
		}
	}
	return seen, nil
}

// faults returns those that the load must meet. One that is over at once, such as a reset, gets time to show its effect.
func (a *availability) faults() (all []check.Fault) {
	const shortest = int64(time.Second)
	for _, f := range a.course.Faults {
		hitsOnlyClients := f.HitsClients() && !f.BetweenNodes()
		if f.From < a.course.Start || hitsOnlyClients {
			continue
		}
		if !f.Kills() {
			f.To = max(f.End(), f.From+shortest)
		}
		all = append(all, f)
	}
	return all
}

// isAboutLimits reports whether a failure is from package uptime, which has weighed the host's part in each request.
func isAboutLimits(f check.Finding) bool {
	return f.Check == check.NameAvailability && slices.Contains([]string{uptime.KindErrors, uptime.KindOutage}, f.Kind)
}

// hostDelays implements [uptime.Host].
type hostDelays struct {
	cpu            *cpuWaits
	waits, starved []span
}

func (h hostDelays) Delay(from, to int64) time.Duration {
	delay := min(h.cpu.waited, h.cpu.starvation()) // shorter waits of the harness have no recorded time
	for _, t := range h.cpu.course.Troubles {
		if t.Kind == runfolder.NodesWaited && t.From <= to && from <= t.To {
			delay += t.Lost
		}
	}
	return delay + covered(h.starved, span{from, to})
}

func (h hostDelays) WasBusy(from, to int64) bool {
	s := span{min(from, to-1), to}
	return covered(h.waits, s)*troubleShare >= s.length()
}
