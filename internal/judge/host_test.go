package judge

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestExcuse_LatenessOnAStarvedMachine(t *testing.T) {
	for _, c := range []struct {
		still time.Duration
		check string
		want  check.Verdict
	}{
		{400 * time.Millisecond, "commit-progress", check.Unknown},
		{400 * time.Millisecond, "elections", check.Unknown},
		{400 * time.Millisecond, "durability", check.Fail},
		{400 * time.Millisecond, "recovery", check.Unknown}, // it stalled
		{400 * time.Millisecond, "node-exit", check.Fail},   // a node ended with an error
		{200 * time.Millisecond, "commit-progress", check.Fail},
	} {
		r := completed(t, &plan.Plan{})
		r.cpu.waited = c.still
		findings := []check.Finding{finding(c.check, check.Fail, 0)}
		r.decide(findings)
		if got := findings[0].Verdict; got != c.want {
			t.Errorf("still for %v, %s failed: judged %s, want %s", c.still, c.check, got, c.want)
		}
	}
}

func TestMeasureScrapes_OfProcessesThatAnswered(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.cpu.measureScrapes(map[string][]observe.Sample{
		"n1":    {{ScrapeDuration: 20 * time.Millisecond}, {ScrapeDuration: time.Second, Err: "connection refused"}},
		"proxy": {{ScrapeDuration: 580 * time.Millisecond}},
	})
	if r.cpu.waited != 580*time.Millisecond {
		t.Errorf("slowest scrape %v, want 580ms", r.cpu.waited)
	}
}

func TestExcuse_OnlyWhatIsLate(t *testing.T) {
	for name, late := range map[string]bool{plan.FindOutage: true, plan.FindCommand: false} {
		r := completed(t, &plan.Plan{})
		r.cpu.waited = time.Second
		findings := []check.Finding{finding(name, check.Fail, 0)}
		r.decide(findings)
		if got := findings[0].Verdict == check.Unknown; got != late {
			t.Errorf("%s excused: %v", name, got)
		}
	}
}

func TestExcuse_FullDiskAndTakenPort(t *testing.T) {
	full := runfolder.State{Machine: runfolder.Machine{DiskShort: "3 MiB"}}
	taken := runfolder.State{Exits: []cluster.Exit{{Node: "n1", PortTaken: true}, {Node: "n2"}, {Node: "n3", PortTaken: true}}}
	for _, c := range []struct {
		state       runfolder.State
		check, node string
		excuse      string // "": it stays a failure
	}{
		{full, plan.FindExit, "n2", "3 MiB"},
		{full, "commit-progress", "", "--out"},
		{full, "linearizability", "", ""},
		{full, "durability", "", ""},
		{taken, plan.FindExit, "n1", "port of n1"},
		{taken, plan.FindExit, "n3", "port of n3"},
		{taken, "commit-progress", "", "port of n1"},
		{taken, plan.FindExit, "n2", ""},
		{taken, "linearizability", "", ""},
	} {
		r := completed(t, &plan.Plan{})
		r.course.State = c.state
		found := []check.Finding{{Check: c.check, Node: c.node, Verdict: check.Fail}}
		r.decide(found)
		if f := found[0]; (f.Verdict == check.Fail) != (c.excuse == "") || !strings.Contains(f.Summary, c.excuse) {
			t.Errorf("%s of %q: %s, %q; want the excuse %q", c.check, c.node, f.Verdict, f.Summary, c.excuse)
		}
	}
}

func TestDroppedPackets_MakeARunUnknownButExcuseNoLoss(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.DroppedPackets = 3
	findings := []check.Finding{finding("recovery", check.Fail, 0), finding("durability", check.Fail, 0)}
	if r.decide(findings); findings[0].Verdict != check.Unknown || findings[1].Verdict != check.Fail {
		t.Errorf("judged %v", findings)
	}
	r.folder = &runfolder.Folder{Manifest: runfolder.Manifest{Format: 1}}
	if found, err := r.judgeCourse(&check.Run{}, &runfolder.Result{}); err != nil || len(found) != 1 || found[0].Verdict != check.Unknown {
		t.Errorf("findings %v, %v", found, err)
	}
}
