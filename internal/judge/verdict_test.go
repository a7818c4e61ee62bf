package judge

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// addTrouble gives a run one reason for an excuse, which begins at a second.
func addTrouble(t *rapid.T, r *judgment, at int64) {
	from, to, c := at*sec, (at+rapid.Int64Range(1, 40).Draw(t, "seconds"))*sec, &r.course
	host := func(kind runfolder.TroubleKind) {
		c.Troubles = append(c.Troubles, runfolder.Trouble{Kind: kind, From: from, To: to, Lost: time.Duration(to - from)})
	}
	fault := func(f check.Fault) {
		f.Nodes, f.From, f.To = []string{"n1"}, from, to
		c.Faults = append(c.Faults, f)
	}
	kinds := []func(){
		func() { host(runfolder.NodesWaited) },
		func() { host(runfolder.HarnessWaited); r.cpu.waited, c.Machine.Waited = time.Second, time.Second },
		func() { host(runfolder.DiskShort); c.Machine.DiskShort = "1 MiB" },
		func() { host(runfolder.PacketsDropped); c.DroppedPackets = 1 },
		func() { c.Exits = append(c.Exits, cluster.Exit{Node: "n1", Mono: from, Back: to, OutOfMemory: true}) },
		func() { c.Exits = append(c.Exits, cluster.Exit{Node: "n1", Mono: from, Back: to, PortTaken: true}) },
		func() { r.reach.missed = cmp.Or(r.reach.missed, from) },
		func() { fault(diskFault("errs", at, at, 0)) },
		func() { fault(check.Fault{Kind: check.FaultDamage}) },
		func() { fault(check.Fault{Kind: check.FaultFailpoint, Then: check.ThenError}) },
		func() { fault(check.Fault{Bypassed: true}) },
		func() { fault(check.Fault{Links: [][2]string{{"clients", "n1"}}}) },
	}
	kinds[rapid.IntRange(0, len(kinds)-1).Draw(t, "trouble")]()
}

func TestDecide_NoSlowDiskAndNoLaterTroubleChangesAFailure(t *testing.T) {
	calm := printing(t, nil)
	calm.system.Volatile, calm.course.Start, calm.course.At = true, sec, 200*sec
	// The share of successful requests belongs to the whole run, so nothing comes after that failure.
	names := slices.DeleteFunc(calm.table.Failing(), func(name string) bool { return name == check.NameAvailability })
	rapid.Check(t, func(t *rapid.T) {
		known := *calm.facts
		r := newJudgment(calm.folder, &known, records{})
		at := rapid.Int64Range(30, 60).Draw(t, "second")
		for range rapid.IntRange(0, 2).Draw(t, "earlier troubles") {
			addTrouble(t, r, rapid.Int64Range(1, at).Draw(t, "earlier"))
		}
		waited := rapid.Bool().Draw(t, "a wait")
		verdicts := func() (all []string) {
			for _, name := range names {
				f := check.Finding{Check: name, Verdict: check.Fail, Node: "n1", When: at * sec}
				if waited {
					f.Since = f.When - 10*sec
				}
				f = r.decide([]check.Finding{f})[0]
				all = append(all, fmt.Sprint(name, " ", f.Verdict, " ", f.Excuse))
			}
			return all
		}
		before := verdicts()
		r.course.Faults = append(r.course.Faults, diskFault("slow", rapid.Int64Range(1, 99).Draw(t, "slow"), 0, 100))
		addTrouble(t, r, at+rapid.Int64Range(2, 20).Draw(t, "later"))
		for i, after := range verdicts() {
			if after != before[i] {
				t.Fatalf("%q became %q", before[i], after)
			}
		}
	})
}

func TestTable_ANewCheckNeedsOneRow(t *testing.T) {
	r := completed(t, &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{"freshness"}}})
	r.table = append(r.table, check.Row{Name: "freshness", Class: check.Liveness, Source: check.Answers})
	r.bug.table = r.table
	judge := func() runfolder.Result {
		result := runfolder.Result{Findings: r.decide([]check.Finding{finding("durability", check.Fail, sec), finding("freshness", check.Fail, 2*sec)})}
		r.conclude(&result)
		return result
	}
	if !slices.Contains(r.table.Failing(), "freshness") {
		t.Error("a scenario cannot demand its failure")
	}
	if result := judge(); result.Verdict != check.Pass || r.table.Leading(result.Findings) != 1 {
		t.Errorf("it must be caught, and lead: %+v", result)
	}
	r.cpu.waited = time.Second
	if result := judge(); result.Verdict != check.Unknown || result.Findings[1].Excuse != excuseCPU {
		t.Errorf("a busy host must excuse it: %+v", result)
	}
}

func TestDecide_APassMustCoverTheFaults(t *testing.T) {
	blind := func(from, to int64) check.Observed {
		return check.Observed{To: 30 * sec, Gaps: []check.Gap{{Node: "n1", From: from * sec, To: to * sec}}}
	}
	for name, c := range map[string]struct {
		observed check.Observed
		want     check.Verdict
	}{
		"nothing":          {check.Observed{}, check.Unknown},
		"before the fault": {check.Observed{To: 19 * sec}, check.Unknown},
		"after it":         {check.Observed{To: 25 * sec}, check.Pass},
		"a short gap":      {blind(3, 6), check.Pass},
		"most of the run":  {blind(1, 18), check.Unknown},
		"most of a fault":  {blind(20, 23), check.Unknown},
	} {
		r := completed(t, &plan.Plan{})
		r.course.Start, r.course.End = sec, 30*sec
		r.course.Faults = []check.Fault{{From: 20 * sec, To: 24 * sec}, {From: 28 * sec, MinEffect: map[string]float64{"hits": 1}}}
		if got := r.decide([]check.Finding{{Check: "new", Verdict: check.Pass, Observed: c.observed}})[0]; got.Verdict != c.want {
			t.Errorf("%s: %s, %s", name, got.Verdict, got.Summary)
		}
	}
}

func TestLoad_ADrawnPlanNeedsOneFaultWithAnEffect(t *testing.T) {
	idle, felt := check.Fault{MinEffect: map[string]float64{"hits": 1}}, check.Fault{}
	for _, c := range []struct {
		drawn  bool
		faults []check.Fault
		want   check.Verdict
	}{{true, []check.Fault{idle, felt}, check.Pass}, {false, []check.Fault{idle, felt}, check.Unknown}, {true, []check.Fault{idle}, check.Unknown}} {
		if got := check.Load().Judge(t.Context(), &check.Run{Drawn: c.drawn, Faults: c.faults, Missing: check.Clients}); got.Verdict != c.want {
			t.Errorf("%+v: %s, %s", c, got.Verdict, got.Summary)
		}
	}
}

func TestDecide_APassMustCoverAPowerLossThatMetNoFile(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.Faults = []check.Fault{{Kind: check.FaultPower, From: 2 * sec, MinEffect: map[string]float64{"bytes": 1}}}
	if got := r.decide([]check.Finding{{Check: "new", Verdict: check.Pass, Observed: check.Observed{To: sec}}})[0]; got.Verdict != check.Unknown {
		t.Errorf("%s, %s", got.Verdict, got.Summary)
	}
}
