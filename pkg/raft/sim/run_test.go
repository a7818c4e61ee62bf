package sim

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

// TestRun_Sound: without planted bugs no check fails, and two runs of a plan are equal. The runs must have enough load and
// faults to prove something.
func TestRun_Sound(t *testing.T) {
	seeds := uint64(12)
	if testing.Short() {
		seeds = 8
	}
	totals := Campaign{Options: Options{Service: ledgers{}}, Seeds: seeds, Twice: true}.Run()
	t.Log(totals)
	for _, r := range totals.Failures {
		t.Errorf("seed %d at %v: %s: %s\n%v", r.Plan.Seed, r.Failure.At, r.Failure.Check, r.Failure.Message, r.Plan)
	}
	if len(totals.Undecided) > 0 {
		t.Errorf("the histories of these seeds could not be judged: %d", totals.Undecided)
	}
	seconds := totals.Simulated.Seconds()
	if rate := float64(totals.Counts["operations"]) / seconds; rate < 5 {
		t.Errorf("%.1f operations per simulated second", rate)
	}
	if rate := float64(totals.Counts["faults"]) / seconds; rate < 0.05 {
		t.Errorf("%.2f faults per simulated second", rate)
	}
	for _, name := range []string{"elections", "commits", "reads", "heartbeats", "snapshots", "restores", "starts", "stops", "changes ended", "messages lost"} {
		if totals.Counts[name] == 0 && !testing.Short() {
			t.Errorf("no %s in %d seeds", name, totals.Seeds)
		}
	}
	if testing.Short() {
		t.Skip("only in part")
	}
}

// TestRun_Trace: a trace does not change the run. Its steps are in order and of every kind.
func TestRun_Trace(t *testing.T) {
	plan := Draw(3)
	var steps []Step
	watched := Run(Options{Service: ledgers{}, Trace: func(s Step) { steps = append(steps, s) }}, plan)
	alone := Run(Options{Service: ledgers{}}, plan)
	if !reflect.DeepEqual(watched, alone) {
		t.Errorf("with a trace\n%+v\nwithout\n%+v", watched, alone)
	}
	kinds, lost := map[string]int{}, 0
	for i, s := range steps {
		kinds[fmt.Sprintf("%T", s.What)]++
		if d, ok := s.What.(Delivery); ok && d.Lost {
			lost++
		} else if ok && d.Sent > s.At {
			t.Fatalf("step %d: %v arrived at %v and was sent at %v", i, d, s.At, d.Sent)
		}
		if i > 0 && s.At < steps[i-1].At {
			t.Fatalf("step %d: %+v after %+v", i, s, steps[i-1])
		}
		if text := s.What.String(); text == "" || strings.Contains(text, "\n") {
			t.Fatalf("step %d: %+v", i, s)
		}
	}
	for _, what := range []Happening{Delivery{}, Changed{}, Started{}, Stopped{}, Asked{}, Answered{}, Faulted{}, Phase("")} {
		if kind := fmt.Sprintf("%T", what); kinds[kind] == 0 {
			t.Errorf("the trace has no %s", kind)
		}
	}
	if lost == 0 {
		t.Error("no message was lost")
	}
	if kinds["*sim.Failure"] > 0 {
		t.Error("the trace has a failure")
	}
}

// TestRun_FirstFailure: a run ends with the first failure, which is its last step.
func TestRun_FirstFailure(t *testing.T) {
	var steps []Step
	service := faulty(func(made int, m *faultyMachine) {
		m.digest = func() uint64 { return m.ledger.Digest() + uint64(made) }
	})
	report := Run(Options{Service: service, Trace: func(s Step) { steps = append(steps, s) }}, quiet())
	if report.Failure == nil || report.Simulated != report.Failure.At {
		t.Fatalf("%v after %v", report.Failure, report.Simulated)
	}
	last := steps[len(steps)-1]
	if last.What != report.Failure || last.At != report.Failure.At {
		t.Errorf("the last step is %+v", last)
	}
}

// TestRun_Settings: each setting causes events that do not occur without it, and the cluster passes all checks.
func TestRun_Settings(t *testing.T) {
	faults := withFaults(
		Fault{At: time.Second, Kind: Kill, Target: leading, For: 100 * time.Millisecond},
		Fault{At: 4 * time.Second, Kind: FillDisk, Target: leading, For: time.Hour},
	)
	without := Run(Options{Service: ledgers{}}, quiet(faults))
	for _, c := range []struct {
		set    func(*Plan)
		events []string
	}{
		{func(p *Plan) { p.Tuning.SnapshotBytes = 500 }, []string{"snapshots"}},
		{func(p *Plan) { p.Network.Move = 1 }, []string{"moves"}},
		{func(p *Plan) { p.Tuning.MinFreeBytes = 2000 }, []string{"proposals without space", "entries without space", "snapshots without space"}},
	} {
		with := Run(Options{Service: ledgers{}}, quiet(faults, c.set))
		if with.Failure != nil {
			t.Errorf("%v\n%v", with.Failure, with.Plan)
		}
		for _, name := range c.events {
			if with.Counts[name] == 0 || without.Counts[name] > 0 {
				t.Errorf("%s: %d with the setting and %d without, want some and none", name, with.Counts[name], without.Counts[name])
			}
		}
	}
}

func TestRun_OneNode(t *testing.T) {
	report := Run(Options{Service: ledgers{}}, quiet(func(p *Plan) { p.Nodes = 1 }))
	if report.Failure != nil {
		t.Fatal(report.Failure.Message)
	}
	if asked := len(report.Plan.Requests); report.Counts["operations"] < asked {
		t.Errorf("%d operations ended, want %d", report.Counts["operations"], asked)
	}
	if report.Simulated < 6*time.Second {
		t.Errorf("ended at %v", report.Simulated)
	}
}
