package judge

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// printing returns a run in which n1 has printed lines at these seconds. Its plan has disk faults with the names slow, errs and lies.
func printing(t *testing.T, lines map[int64]string) *judgment {
	t.Helper()
	p, err := plan.Parse("x", []byte(`{name: x, load: {off: true}, timeline: [{disk: {of: n1, slow: 2ms}, name: slow}, {heal: slow},
  {disk: {of: n1, error: write}, name: errs}, {heal: errs}, {disk: {of: n1, lost_syncs: true}, name: lies}]}`))
	if err != nil {
		t.Fatal(err)
	}
	r := completed(t, p)
	r.course.Nodes = []runfolder.Node{{ID: "n1"}, {ID: "n2"}}
	var text, times []byte
	for _, at := range slices.Sorted(maps.Keys(lines)) {
		text = append(text, lines[at]+"\r\n"...)
		times = fmt.Appendf(times, `{"file":"n1/stderr.log","bytes":%d,"mono":%d}`+"\n", len(text), at*sec)
	}
	if err := errors.Join(os.Mkdir(r.folder.Path("n1"), 0o755), os.WriteFile(r.folder.Path("n1/stderr.log"), text, 0o644),
		os.WriteFile(r.folder.Path(runfolder.PrintedFile), times, 0o644)); err != nil {
		t.Fatal(err)
	}
	return r
}

func diskFault(name string, from, erred, to int64) check.Fault {
	return check.Fault{Kind: check.FaultDisk, Name: name, Nodes: []string{"n1"}, From: from * sec, Erred: map[string]int64{"n1": erred * sec, "n2": from * sec}, To: to * sec, Effect: map[string]float64{"hits": 1}}
}

func TestAlarms_UnlessTheDiskExplainsThem(t *testing.T) {
	type faults = []check.Fault
	on := func(kind, then, node string, from int64) check.Fault {
		return check.Fault{Kind: kind, Then: then, Nodes: []string{node}, From: from * sec, To: (from + 3) * sec}
	}
	failpoint := on(check.FaultFailpoint, check.ThenError, "n1", 1)
	for name, c := range map[string]struct {
		line   string
		faults faults
		want   check.Verdict
	}{
		"a kill":                 {"panic: x", faults{on(check.FaultKill, "", "n1", 9)}, check.Fail},
		"a slow disk":            {"panic: x", faults{diskFault("slow", 5, 0, 15)}, check.Fail},
		"after an error":         {"panic: x", faults{diskFault("errs", 5, 6, 15)}, check.Allowed},
		"before the first error": {"panic: x", faults{diskFault("errs", 5, 12, 15)}, check.Fail},
		"on a sound disk again":  {"panic: x", faults{diskFault("errs", 5, 6, 8)}, check.Fail},
		"errors only elsewhere":  {"panic: x", faults{diskFault("errs", 5, 0, 15)}, check.Fail},
		"a race":                 {"WARNING: DATA RACE", faults{diskFault("errs", 5, 6, 15)}, check.Fail},
		"damage":                 {"panic: x", faults{on(check.FaultDamage, "", "n1", 9)}, check.Allowed},
		"damage elsewhere":       {"panic: x", faults{on(check.FaultDamage, "", "n2", 9)}, check.Fail},
		"a failed call":          {"panic: x", faults{failpoint}, check.Allowed},
		"that of an old process": {"panic: x", faults{failpoint, on(check.FaultKill, "", "n1", 5)}, check.Fail},
		"lost syncs":             {"panic: x", faults{diskFault("lies", 1, 2, 15)}, check.Fail},
		"and then a power loss":  {"panic: x", faults{diskFault("lies", 1, 2, 15), on(check.FaultPower, "", "n1", 5)}, check.Allowed},
	} {
		r := printing(t, map[int64]string{1: "java.io.EOFException", 10: c.line, 20: "serving"})
		r.course.Faults = c.faults
		if got := r.decide(r.output.alarms()); len(got) != 1 || got[0].Verdict != c.want || !strings.HasPrefix(got[0].Summary, "n1/stderr.log:2: "+c.line) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestAlarms_AnAllowedExitHidesNoEarlierPanic(t *testing.T) {
	r := printing(t, map[int64]string{2: "panic: nil map", 10: "panic: write failed"})
	r.course.Faults = []check.Fault{diskFault("errs", 9, 9, 15)}
	r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 10*sec + 1, DiskFailed: true}}
	got := r.decide(append(r.exits.findings(), r.output.alarms()...))
	if len(got) != 2 || got[0].Verdict != check.Allowed || len(got[0].Evidence) != 1 || got[1].Verdict != check.Fail || got[1].Said != "panic: nil map" {
		t.Errorf("%+v", got)
	}
}

func TestAlarms_AFrequentOneHidesNoOther(t *testing.T) {
	var output strings.Builder
	for i := range 2 * mostAlarmsShown {
		fmt.Fprintf(&output, "panic: gap at %d\n", i)
	}
	output.WriteString("panic: no term\npanic: no term\n")
	r := completed(t, &plan.Plan{})
	r.course.Nodes = []runfolder.Node{{ID: "n1"}}
	if err := errors.Join(os.Mkdir(r.folder.Path("n1"), 0o755), os.WriteFile(r.folder.Path("n1/stderr.log"), []byte(output.String()), 0o644)); err != nil {
		t.Fatal(err)
	}
	got := r.decide(r.output.alarms())
	if len(got) != 1 || got[0].Count != 2*mostAlarmsShown+2 || len(got[0].Evidence) != mostAlarmsShown+1 || len(got[0].More) != mostAlarmsShown {
		t.Fatalf("want the first alarms and one of the new kind: %+v", got)
	}
	last, place := got[0].More[mostAlarmsShown-1], check.Place{File: "n1/stderr.log", Line: 2*mostAlarmsShown + 1}
	if last.Kind != check.KindCrash || last.Said != "panic: no term" || last.Place != place || got[0].Evidence[mostAlarmsShown] != last.Summary {
		t.Errorf("the last alarm is %+v", last)
	}
}

func TestAlarms_OnlyTheProgramsWordsTieOneToAnExit(t *testing.T) {
	for line, findings := range map[string]int{"page 7 is bad": 1, "exited by itself": 2} {
		r := printing(t, map[int64]string{2: line})
		r.system.Output.Fail = []string{line}
		r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 10 * sec, Said: "bye", Stdout: "page 7 is bad"}}
		if got := r.decide(append(r.exits.findings(), r.output.alarms()...)); len(got) != findings {
			t.Errorf("%s: %+v", line, got)
		}
	}
}
