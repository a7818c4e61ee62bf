package console

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
)

const calm = `name: calm
description: Nothing happens. It is the shortest scenario.
timeline:
  - await: {ops: 1} # the only step
expect: {ok: {get: 1}}
`

// testConsole is a console without a cluster, whose scenario ends when the test wants.
type testConsole struct {
	*Console
	end chan runfolder.Result
}

func newTestConsole(t *testing.T) testConsole {
	t.Helper()
	s, err := plan.Parse("calm.yaml", []byte(calm))
	if err != nil {
		t.Fatal(err)
	}
	c := testConsole{end: make(chan runfolder.Result)}
	run := func(ctx context.Context, _ *plan.Plan, _ func(runner.Live) (runner.Observer, error)) (runfolder.Result, error) {
		select {
		case result := <-c.end:
			return result, nil
		case <-ctx.Done():
			return runfolder.Result{Verdict: check.Unknown, Interrupted: true}, nil
		}
	}
	o := &observer{system: &system.System{Name: "test"}, can: abilities{actions: []string{StartScenario, StopScenario}}}
	c.Console = &Console{observer: o, runner: newRunner(Scenarios{[]*plan.Plan{s}, "harness run", run}, o.system, o.history.add)}
	t.Cleanup(c.runner.halt)
	return c
}

// do carries out an action and returns the status of its response.
func (c testConsole) do(t *testing.T, a Action) (int, Result) {
	t.Helper()
	result, err := c.act(t.Context(), a)
	if r, ok := errors.AsType[*refusal](err); ok {
		return r.status, result
	} else if err != nil {
		t.Fatal(err)
	}
	return http.StatusOK, result
}

func TestScenario_OneAtATime(t *testing.T) {
	c := newTestConsole(t)
	start, stop := Action{Do: StartScenario, Scenario: "calm"}, Action{Do: StopScenario}
	for _, try := range []struct {
		action Action
		want   int
	}{
		{stop, http.StatusConflict},
		{Action{Do: StartScenario, Scenario: "storm"}, http.StatusNotFound},
		{start, http.StatusOK},
		{start, http.StatusConflict},
		{stop, http.StatusOK},
		{start, http.StatusOK},
	} {
		if got, _ := c.do(t, try.action); got != try.want {
			t.Errorf("%+v: status %d, want %d", try.action, got, try.want)
		}
	}
}

// TestScenario_Report: the page shows the step, the verdict, and a link to the report, which only its exact address opens.
func TestScenario_Report(t *testing.T) {
	c := newTestConsole(t)
	_, started := c.do(t, Action{Do: StartScenario, Scenario: "calm"})
	if want := "harness run calm"; len(started.Commands) != 1 || started.Commands[0] != want {
		t.Errorf("the command is %q, want %q", started.Commands, want)
	}
	c.runner.nodes = c.observer // as if they ran
	watched{c.observer, c.runner}.Progress(stage.Progress{Phase: "await-1", Line: 4})
	if run := c.runner.last(); run.Now != "await: {ops: 1}" || run.Verdict != "" {
		t.Errorf("during the step, the page has %+v", run)
	}
	path := filepath.Join(t.TempDir(), "report.html")
	if err := os.WriteFile(path, []byte("the report"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.end <- runfolder.Result{Verdict: check.Fail, Story: "A write was lost.", Report: path}
	<-c.runner.ended
	run := c.runner.last()
	if run.Now != "" || run.Verdict != Bad || run.Story != "calm failed. A write was lost." || run.Report != path {
		t.Errorf("in the end, the page has %+v", run)
	}
	pages := http.NewServeMux()
	pages.HandleFunc("GET /report/{secret}", c.runner.serveReport)
	for address, want := range map[string]int{"/" + run.Link: http.StatusOK, "/report/guess": http.StatusNotFound} {
		w := httptest.NewRecorder()
		pages.ServeHTTP(w, httptest.NewRequest(http.MethodGet, address, nil))
		if w.Code != want || (w.Body.String() == "the report") != (want == http.StatusOK) {
			t.Errorf("GET %s: %d %s", address, w.Code, w.Body)
		}
		if policy := w.Header().Get("Content-Security-Policy"); want == http.StatusOK && !strings.Contains(policy, "sandbox allow-scripts;") {
			t.Errorf("the report's script can use the console: %s", policy)
		}
	}
}
