package control

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/scenarios"
)

func resultOf(name string, verdict check.Verdict) runfolder.Result {
	return runfolder.Result{Verdict: verdict, Findings: []check.Finding{{Check: name, Verdict: verdict, Seen: 2}}}
}

func TestControl_Outcomes(t *testing.T) {
	results := map[byte]runfolder.Result{
		'p': resultOf(plan.FindTimeline, check.Pass), 'f': resultOf(plan.FindTimeline, check.Fail), 'u': resultOf(plan.FindTimeline, check.Unknown), 'o': resultOf("bank", check.Fail),
		's': {Verdict: check.Pass, Steps: runfolder.Steps{Skipped: 1}},
	}
	for _, c := range []struct {
		fault string
		from  int64
		runs  string // passed, failed, unknown, other failure, skipped step, error, time is over; capitals are under instruments
		want  runfolder.ControlOutcome
	}{
		{"kill", 1, "p", runfolder.NeedsFaults},
		{"kill", 1, "f", runfolder.WithoutFaults},
		{"kill", 1, "sss", runfolder.Undecided},
		{"kill", 3, "", runfolder.WithoutFaults},
		{"power", 3, "P", runfolder.WithoutFaults},
		{"power", 1, "UP", runfolder.NeedsFaults},
		{"power", 1, "UEU", runfolder.Undecided},
		{"power", 1, "OP", runfolder.Undecided},
		{"power", 1, "Ff", runfolder.WithoutFaults},
		{"power", 1, "Fuuu", runfolder.WithoutFaults},
		{"power", 1, "Fop", runfolder.WithoutFaults},
		{"power", 1, "FpPpP", runfolder.WithoutFaults},
		{"power", 1, "FpFpFpFpFf", runfolder.WithoutFaults},
		{"power", 1, "FpFpFpFpFp", runfolder.OnlyInstrumented},
		{"power", 1, "T", runfolder.Undecided},
		{"power", 1, "Ft", runfolder.WithoutFaults},
		{"power", 1, "FpT", runfolder.OnlyInstrumented},
		{"power", 1, "FpPpFupFpFpFp", runfolder.OnlyInstrumented},
	} {
		p, err := plan.Parse("s.yaml", []byte("{name: s, expect: {ok: {get: 1}}, timeline: ["+c.fault+": n1]}"))
		if err != nil {
			t.Fatal(err)
		}
		left := c.runs
		ctx, cancel := context.WithCancelCause(t.Context())
		defer cancel(nil)
		f := Failure{
			System: (*system.System)(nil).OrDefault(), Plan: p, Result: results['f'], Dir: t.TempDir(), Work: filepath.Join(t.TempDir(), "work"),
			Is: func(f check.Finding) bool { return f.Check == plan.FindTimeline }, Report: func(string) error { return nil },
			Run: func(_ context.Context, p *plan.Plan, dir string) (runfolder.Result, error) {
				if left == "" || (left[0] < 'a') != (len(p.Cluster.Instruments) > 0) {
					t.Fatalf("%+v: a run with %v, where %q are left", c, p.Cluster.Instruments, left)
				}
				if strings.EqualFold(left[:1], "t") {
					cancel(ErrNoTime)
				}
				result, ok := results[strings.ToLower(left)[0]]
				if left = left[1:]; !ok {
					return result, errors.New("no start")
				}
				run, err := runfolder.Create(dir, runfolder.Manifest{}, runfolder.Description{})
				if err != nil {
					t.Fatal(err)
				}
				return result, os.WriteFile(run.Path(runfolder.JournalFile), nil, 0o644)
			},
		}
		f.Result.Faults = []check.Fault{{From: c.from}}
		if got, err := f.Control(ctx); err != nil || got.Outcome != c.want || left != "" {
			t.Errorf("%+v: %+v, %v; %q are left", c, got, err, left)
		}
		same, other, folder := results['f'], results['o'], runfolder.Folder{Dir: f.Dir}
		err = errors.Join(folder.AddControl(&same), folder.AddControl(&other))
		if err != nil || (same.Verdict == check.Unknown) != (c.want == runfolder.OnlyInstrumented) || other.Verdict != check.Fail {
			t.Errorf("%+v: the run is %s, and with another failure %s (%v)", c, same.Verdict, other.Verdict, err)
		}
	}
}

func TestWithoutFaults_SuitsEveryScenario(t *testing.T) {
	all, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	sys := (*system.System)(nil).OrDefault()
	for _, p := range all {
		if p.ExpectFail != nil || len(p.Missing(sys)) > 0 {
			continue
		}
		for _, instruments := range slices.CompactFunc([][]string{nil, p.Instruments(sys)}, slices.Equal) {
			c, err := withoutFaults(p, sys, runfolder.Result{Start: 1, End: 5e9}, instruments)
			if err != nil {
				t.Errorf("%s: %v", p.Name, err)
			} else if plan.HasStep(c, disturbs) || !slices.Equal(c.Instruments(sys), instruments) || !reflect.DeepEqual(c.Load, p.Load) {
				t.Errorf("%s with %v:\n%s", p.Name, instruments, c.Source())
			}
		}
	}
}

func TestExplains_OnlyWhatTheControlRunsHad(t *testing.T) {
	assertion := func(said string) check.Finding {
		return check.Finding{Check: plan.FindAssertions, Kind: check.KindProperty, Said: said}
	}
	c := runfolder.Control{Outcome: runfolder.OnlyInstrumented, Faultless: runfolder.Arm{Checks: []string{runfolder.Subject(assertion("a"))}}}
	for want, findings := range map[bool][]check.Finding{
		true:  {assertion("a"), {Check: plan.FindRestart}},
		false: {assertion("b"), {Check: plan.FindRestart, Class: "crash"}},
	} {
		for _, f := range findings {
			if c.Explains(runfolder.Subject(f)) != want {
				t.Errorf("%+v: want %t", f, want)
			}
		}
	}
}
