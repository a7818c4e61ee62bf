package judge

import (
	"bytes"
	"encoding/json"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

func TestMetricRules_AreJudgedFromTheFolder(t *testing.T) {
	const second = int64(time.Second)
	var samples bytes.Buffer
	for at := second; at < 10*second; at += second / 5 {
		s := observe.Sample{Node: "n1", Mono: at, Series: map[string]float64{"queue": 0}}
		if at/second == 4 {
			s.Series["queue"] = 9
		}
		if err := record.NewWriter(&samples).Write(s); err != nil {
			t.Fatal(err)
		}
	}
	short := []system.MetricRule{{Name: "short", Metric: "queue", Max: new(5.0)}}
	during := func(kind string) runfolder.Course {
		return runfolder.Course{Faults: []check.Fault{{Kind: kind, Nodes: []string{"n1"}, From: 3 * second, To: 4 * second}}}
	}
	busy := func(from, to int64) runfolder.Course {
		return runfolder.Course{Troubles: []runfolder.Trouble{{Kind: runfolder.NodesWaited, From: from, To: to, Lost: time.Duration(to - from)}}}
	}
	for name, c := range map[string]struct {
		rules  system.Prometheus
		course runfolder.Course
		want   string
	}{
		"cut":           {system.Prometheus{Always: short}, during(check.FaultPartition), `fail, broken: the rule "short" was broken: queue was 9 on n1`},
		"busy":          {system.Prometheus{Always: short}, busy(3*second, 4*second), "unknown, excused"},
		"busy later":    {system.Prometheus{Always: short}, busy(6*second, 8*second), "fail, broken"},
		"paused":        {system.Prometheus{Always: short}, during(check.FaultPause), "pass, held"},
		"killed":        {system.Prometheus{Always: short}, during(check.FaultKill), "pass, held"},
		"exited":        {system.Prometheus{Always: short}, runfolder.Course{State: runfolder.State{Exits: []record.Exit{{Node: "n1", Mono: 3 * second, Back: 4 * second}}}}, "pass, held"},
		"recovered":     {system.Prometheus{AfterRecovery: short}, runfolder.Course{Settling: &runfolder.Settling{From: 4 * second, Nodes: []string{"n1"}}}, "pass, held"},
		"not recovered": {system.Prometheus{AfterRecovery: short}, runfolder.Course{}, "unknown, never reached"},
	} {
		r := completed(t, &plan.Plan{Cluster: plan.ClusterSpec{Nodes: 1}})
		r.system.Prometheus, r.course = c.rules, c.course
		r.course.At = 10 * second
		r.system.Prometheus.URL, r.course.Nodes, r.course.Served, r.course.Ending = "http://n1", []runfolder.Node{{ID: "n1"}}, true, runfolder.Completed
		if err := os.WriteFile(r.folder.Path(runfolder.RuleSamplesFile), samples.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
		got, properties := judgedProperties(r)
		got = slices.DeleteFunc(got, func(f check.Finding) bool { return f.Check == plan.FindExit })
		if len(got) != 1 || len(properties) != 1 {
			t.Fatalf("%s: %+v", name, got)
		}
		f := got[0]
		if text := string(f.Verdict) + ", " + string(properties[0].Outcome) + ": " + f.Summary; !strings.HasPrefix(text, c.want) {
			t.Errorf("%s: %s", name, text)
		}
		if f.Verdict == check.Fail && (f.When != 4*second || f.Said != "short" || f.Node != "n1" || len(f.Plots) != 1) {
			t.Errorf("%s: %+v", name, f)
		}
	}
}

func TestMetricRules_NeedEvidence(t *testing.T) {
	type sample = observe.Sample
	x := func(value float64) sample { return sample{Series: map[string]float64{"x": value}} }
	fault := func(kind string, from, to int64) []check.Fault {
		return []check.Fault{{Kind: kind, Nodes: []string{"n1"}, From: from * sec, To: to * sec}}
	}
	bound, rate, failed := system.MetricRule{Metric: `{"x"}`, Max: new(5.0)}, system.MetricRule{Metric: "x", MaxRate: new(5.0)}, sample{Err: "status 500"}
	for name, c := range map[string]struct {
		rule       system.MetricRule
		usual, odd sample
		from, to   int64
		faults     []check.Fault
		want       check.Verdict
	}{
		"briefly unreadable":  {bound, x(1), failed, 3, 6, nil, check.Pass},
		"mostly unreadable":   {bound, x(1), failed, 3, 18, nil, check.Unknown},
		"while paused":        {bound, x(1), failed, 3, 18, fault(check.FaultPause, 3, 17), check.Pass},
		"during a partition":  {bound, x(1), failed, 3, 6, fault(check.FaultPartition, 3, 6), check.Unknown},
		"since a restart":     {bound, x(1), failed, 16, 20, fault(check.FaultKill, 16, 17), check.Unknown},
		"vanished":            {bound, x(1), sample{}, 3, 20, nil, check.Unknown},
		"a vanished count":    {system.MetricRule{Metric: "x_count", Min: new(1.0)}, sample{Series: map[string]float64{"x_count": 1}}, sample{}, 3, 20, nil, check.Unknown},
		"NaN":                 {bound, x(1), sample{NaN: []string{"x"}}, 3, 20, nil, check.Unknown},
		"an empty summary":    {bound, x(1), sample{NaN: []string{`x{quantile="0.5"}`}}, 3, 20, nil, check.Pass},
		"infinite":            {bound, x(1), x(math.MaxFloat64), 3, 4, nil, check.Fail},
		"an infinite counter": {rate, x(1), x(math.MaxFloat64), 0, 20, nil, check.Fail},
		"born high":           {rate, x(900), sample{}, 0, 5, nil, check.Fail},
		"born low":            {rate, x(2), sample{}, 0, 5, nil, check.Pass},
		"back with its count": {rate, x(900), sample{}, 3, 5, nil, check.Pass},
	} {
		var samples bytes.Buffer
		for at := sec; at < 20*sec; at += sec / 5 {
			s := c.usual
			if c.from*sec <= at && at < c.to*sec {
				s = c.odd
			}
			s.Node, s.Mono = "n1", at
			if err := record.NewWriter(&samples).Write(s); err != nil {
				t.Fatal(err)
			}
		}
		r := completed(t, &plan.Plan{Cluster: plan.ClusterSpec{Nodes: 1}})
		r.system.Prometheus = system.Prometheus{URL: "http://n1", Always: []system.MetricRule{c.rule}}
		r.course.Start, r.course.End, r.course.At = sec, 20*sec, 20*sec
		r.course.Faults, r.course.Nodes, r.course.Served = c.faults, []runfolder.Node{{ID: "n1"}}, true
		if err := os.WriteFile(r.folder.Path(runfolder.RuleSamplesFile), samples.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
		got, properties := judgedProperties(r)
		if _, err := json.Marshal(got); err != nil || got[0].Verdict != c.want || (properties[0].Outcome == runfolder.Held) != (c.want == check.Pass) {
			t.Errorf("%s: %s: %s, %v", name, got[0].Verdict, got[0].Summary, err)
		}
	}
}
