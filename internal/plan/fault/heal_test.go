package fault_test

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

func TestHeal_OfADiskRestartsOnlyBeforeTheFinalReads(t *testing.T) {
	const steps = "{disk: {of: n2, error: write}, name: broken}, {heal: broken, after: 1s}, {load: drain}, {restart: n3}"
	result := runFlawed(t, "exit", "", steps, "") // n2 does not start again
	wantFinding(t, result, plan.FindRestart, check.Fail, "n2")
	course := must(must(runfolder.Open(result.Folder)).Course())
	if len(course.Kills) != 2 || course.Kills[0].Node != "n3" || !course.Kills[1].ReadsBack || course.Kills[1].Mono < course.End {
		t.Errorf("exits %+v, kills %+v", course.Exits, course.Kills)
	}
	moments := must(view.Read(result.Folder)).Course
	for _, want := range []string{"The harness killed n3 to restart it.", "The harness killed n2 to restart it, so that the final reads"} {
		if !slices.ContainsFunc(moments, func(m view.Moment) bool { return strings.HasPrefix(m.Text, want) }) {
			t.Errorf("the report hides a kill: %+v", moments)
		}
	}
}

func TestHeal_OfADiskRestartsOnlyAfterTheMetricRules(t *testing.T) {
	metrics := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "stuck 0\n") }))
	defer metrics.Close()
	const steps = "{disk: {of: n2, error: write}, name: broken}, {heal: broken, after: 1s}, {await: {ops: 30}}"
	const rules = "always: [{metric: stuck, max: 1}], after_recovery: [{metric: stuck, max: 0}]"
	result := runFlawed(t, "", "prometheus: {url: '"+metrics.URL+"', "+rules+"}\n", steps, "")
	course := must(must(runfolder.Open(result.Folder)).Course())
	if len(course.Kills) != 1 || course.Settling == nil || course.Settling.To > course.Kills[0].Mono {
		t.Errorf("%s: kills %+v, settling %+v", result.Summary, course.Kills, course.Settling)
	}
	wantFinding(t, result, plan.FindMetrics, check.Pass, "held")
}

func TestHeal_TurnsNoClockBack(t *testing.T) {
	if err := cluster.OwnClocksError(); err != nil {
		t.Skip(err)
	}
	const steps = "{clock: {nodes: n1, forward: 2h}}, {clock: {nodes: n2, back: 1h}}, {await: {ops: 10}}"
	result := runFlawed(t, "", "", steps, "")
	ahead := map[string]time.Duration{}
	for i, move := range result.Clocks {
		ahead[move.Node] += move.By
		if i >= 2 && move.By < 0 {
			t.Errorf("the heal has made the move %+v", move)
		}
	}
	want := map[string]time.Duration{"n1": 2 * time.Hour, "n2": 2 * time.Hour, "n3": 2 * time.Hour}
	if result.Verdict != check.Pass || !maps.Equal(ahead, want) {
		t.Errorf("%s: the clocks are ahead by %v", result.Summary, ahead)
	}
}

func TestUnfinished_AFaultThatEndsTheRunHasItsHits(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	self := must(os.Executable())
	sys := must(system.Parse("store.yaml", []byte(strings.Replace(storeFile, "SELF", strconv.Quote(self), 1))))
	s := must(plan.Parse("trial.yaml", []byte(`{name: trial, load: {clients: 3, keys: 2, rate: 300}, expect: {ok: {put: 1}},
  timeline: [{await: {ops: 30}}, {drop: {method: Ping}}, {await: {ops: 200}, within: 30s}, {await: {ops: 1000000}, name: last}]}`)))
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	o := runner.Options{System: sys, Dir: t.TempDir(), Seed: 1, Tools: runner.Tools{ProxyCommand: []string{self, "-harnesstest.proxy"}}}
	o.Progress = func(p stage.Progress) {
		if p.Phase == "last" {
			interrupt()
		}
	}
	result, err := trial.Execute(ctx, s, o)
	if err != nil || len(result.Faults) != 1 || result.Faults[0].To != 0 || result.Faults[0].Effect["hits"] == 0 {
		t.Errorf("seed 1: %s: %+v (%v)", result.Summary, result.Faults, err)
	}
}
