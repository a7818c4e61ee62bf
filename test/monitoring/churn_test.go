package monitoring_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/examples"
	"whitewater/internal/check"
	"whitewater/internal/command/observer"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/launch"
	"whitewater/internal/report/console"
	"whitewater/internal/report/dashboards"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// restless has split votes, and then a long time without any node. Each leader stays for several scrapes.
const restless = `name: restless
cluster: {nodes: 5}
load: {clients: 2, rate: 20}
timeline:
  - trigger:
      when: {kind: response, method: Raft.RequestVote, match: VoteGranted, request: PreVote != true}
      times: 6
      do: [{partition: {groups: [$source, $target]}, for: 300ms}]
    name: split
  - {kill: leader, as: L1}
  - await: {elected: not L1}
    within: 30s
  - restart: L1
  - heal: split
  - {kill: all, after: 3s}
  - {restart: all, after: 4s}
  - await: {elected: any}
    within: 30s
  - {await: {ops: 10}, after: 3s}
expect: {ok: {put: 1}}
`

// TestChurnIsTheSameEverywhere lets the console, harness observe and Prometheus watch one run of a scenario.
func TestChurnIsTheSameEverywhere(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes half a minute")
	}
	findPrometheus(t)
	root := layOut(t, nil)
	p := startWatch(t, root)
	for try := 1; ; try++ {
		name := fmt.Sprint("try", try)
		w := &watchers{t: t, root: root, name: name}
		began := time.Now()
		output, result := w.run()
		if result.Verdict == check.Fail || result.Churn == nil {
			t.Fatal(output)
		}
		want := *result.Churn
		page, err := os.ReadFile(filepath.Join(result.Folder, runfolder.ReportFile))
		onPage := fmt.Sprintf(`(?s)<b>%d</b> leader changes?, <b>%d</b> elections? without.*<b>%s</b>`, want.LeaderChanges, want.WithoutWinner, want.LeaderlessText())
		if err != nil || !regexp.MustCompile(onPage).Match(page) || !strings.Contains(output, want.String()) {
			t.Errorf("the page (%v) or the terminal lacks %q:\n%s", err, want, output)
		}
		differences := errors.Join(
			compareChurn(t, "the console", w.inConsole, want),
			compareChurn(t, "harness observe", readResult(t, filepath.Join(root, name, "*")).Churn, want),
			compareChurn(t, "the dashboard", p.churnOf(name), want),
		)
		why := cmp.Or(tooBusy(result), p.missedScrapes(began))
		switch {
		case differences == nil && want.LeaderChanges >= 2 && want.WithoutWinner > 0 && want.Leaderless > 4*time.Second:
			return
		case why == "":
			t.Fatalf("the terminal has %v: %v", want, cmp.Or(differences, errors.New("too little to compare")))
		case try == 3:
			cmdtest.SkipOnBusyHost(t, why)
		}
		cmdtest.RepeatOnBusyHost(t, why)
	}
}

// TestWatch_ShowsScenarios does what a user does: make watch first, and then harness run.
func TestWatch_ShowsScenarios(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("Prometheus begins to scrape only after 5 s")
	}
	findPrometheus(t)
	root := layOut(t, nil)
	p := startWatch(t, root)
	run := exec.CommandContext(t.Context(), filepath.Join(cmdtest.Bin(t), "harness"), "run", "split-vote", "steady")
	run.Dir = root
	began := time.Now()
	output, err := run.CombinedOutput()
	t.Logf("%v:\n%s", err, output) // on a busy host, the verdict may be unknown
	var missing []string
	for _, scenario := range []string{"split-vote", "steady"} {
		for _, metric := range []string{"raft_heartbeats_sent_total", "chaosproxy_frames_total"} {
			if len(p.now(fmt.Sprintf(`last_over_time(%s{cluster=%q}[10m])`, metric, scenario))) == 0 {
				missing = append(missing, metric+" of "+scenario)
			}
		}
	}
	if shown := p.churnOf("split-vote"); shown == nil || shown.Elections() < 2 {
		missing = append(missing, "churn of split-vote")
	}
	if len(missing) > 0 {
		if why := p.missedScrapes(began); why != "" {
			cmdtest.SkipOnBusyHost(t, why)
		}
		t.Errorf("Prometheus lacks %q", missing)
	}
	p.await("the clusters to be gone", func() bool { return len(p.now("raft_term")) == 0 })
	if gone := p.now(`last_over_time(up{job="raft"}[1h])`); len(gone) > 0 {
		t.Errorf("RaftClusterGone would fire for %v", gone)
	}
}

// tooBusy says why those that take samples cannot have seen what the events show; "" if they can.
func tooBusy(r runfolder.Result) string {
	isShort := func(reign churn.Reign) bool { return time.Duration(reign.To-reign.From) < 1500*time.Millisecond }
	if r.Verdict != check.Pass || r.Starved || slices.ContainsFunc(r.Reigns, isShort) {
		return fmt.Sprintf("%s: %s; the leaders were %v", r.Verdict, r.Summary, r.Reigns)
	}
	if r.Churn.WithoutWinner == 0 {
		return "the votes were not split"
	}
	return ""
}

// missedScrapes says whether a scrape of a run has taken Prometheus's whole second; "" if none has.
func (s *server) missedScrapes(since time.Time) string {
	slowest := highest(s.since(since, `scrape_duration_seconds{job="scenarios"}`))
	if slowest < 1 {
		return ""
	}
	return fmt.Sprintf("a scrape took %.1f s", slowest)
}

func compareChurn(t *testing.T, where string, got *churn.Churn, want churn.Churn) error {
	t.Helper()
	const twoScrapes = 2 * time.Second
	const scrapeTime = 100 * time.Millisecond // a sample is dated by the end of its scrape
	t.Logf("%s: %v; the terminal: %v", where, got, want)
	if got == nil || got.LeaderChanges != want.LeaderChanges || got.WithoutWinner != want.WithoutWinner {
		return fmt.Errorf("%s has %v", where, got)
	}
	isBounded := got.LeaderlessAtMost > 0
	if isBounded && (want.Leaderless < got.Leaderless-scrapeTime || want.Leaderless > got.LeaderlessAtMost+scrapeTime) {
		return fmt.Errorf("%s has the wrong bounds: %v", where, got)
	}
	if (got.Leaderless - want.Leaderless).Abs() > twoScrapes {
		return fmt.Errorf("%s has %v", where, got)
	}
	return nil
}

// churnOf returns the numbers at the top of the dashboard Elections; nil if one is missing.
func (s *server) churnOf(cluster string) *churn.Churn {
	s.t.Helper()
	var numbers []float64
	for _, title := range []string{"Leader changes", "Elections without a winner", "Longest time without a leader"} {
		answer := s.now(strings.ReplaceAll(panelExpr(s.t, title, 1, 300), `cluster="c"`, fmt.Sprintf("cluster=%q", cluster)))
		if len(answer) != 1 {
			s.t.Logf("the panel %s has %d values for %s", title, len(answer), cluster)
			return nil
		}
		numbers = append(numbers, answer[0].values[0])
	}
	return &churn.Churn{LeaderChanges: int(numbers[0]), WithoutWinner: int(numbers[1]), Leaderless: time.Duration(numbers[2]) * time.Second}
}

func readResult(t *testing.T, folders string) (result runfolder.Result) {
	t.Helper()
	paths, _ := filepath.Glob(filepath.Join(folders, runfolder.ResultFile))
	text, err := os.ReadFile(strings.Join(paths, ""))
	if err == nil {
		err = json.Unmarshal(text, &result)
	}
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// watchers is the [runner.Observer] that attaches everything to one cluster.
type watchers struct {
	t          *testing.T
	root, name string
	inConsole  *churn.Churn
	end        func()
}

func (*watchers) Done(load.Operation)      {}
func (*watchers) Progress(runner.Progress) {}
func (w *watchers) Close()                 { w.end() }

func (w *watchers) run() (output string, result runfolder.Result) {
	t := w.t
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	text, err := examples.Files.ReadFile("raftnode.yaml")
	must(err)
	sys, err := system.Parse("raftnode.yaml", text)
	must(err)
	out := t.TempDir()
	putExecutables(t, out, map[string]string{"restless.yaml": restless})
	chosen, err := launch.Choose([]string{filepath.Join(out, "restless.yaml")})
	must(err)
	relay, err := dashboards.Open(t.Context(), filepath.Join(w.root, dashboards.Folder))
	must(err)
	defer relay.Close()
	var printed strings.Builder
	attach := func(live runner.Live) (runner.Observer, error) { return w, w.attach(live, sys, relay) }
	launcher, err := launch.New(launch.Choices{Bin: cmdtest.Bin(t), Out: out, Tries: 1, Watch: attach}, sys, chosen, &printed)
	must(err)
	_, err = launcher.Run(t.Context(), &printed)
	must(err)
	return printed.String(), readResult(t, filepath.Join(out, "*", "restless"))
}

func (w *watchers) attach(live runner.Live, sys *system.System, relay *dashboards.Relay) error {
	page, err := console.New(console.Options{System: sys, Cluster: live.Cluster, Proxy: live.Proxy, Token: "token"})
	if err != nil {
		return err
	}
	options := observer.Options{For: time.Hour, Wait: patience, Out: filepath.Join(w.root, w.name)}
	var nodes []observe.Target
	for _, e := range live.Cluster.Endpoints() {
		options.Addresses = append(options.Addresses, e.URL)
		nodes = append(nodes, observe.Target{Node: e.ID, URL: e.Metrics})
	}
	ctx, interrupt := context.WithCancel(w.t.Context())
	var observing sync.WaitGroup
	observing.Go(func() {
		if _, err := observer.Observe(ctx, options, io.Discard); err != nil {
			w.t.Error(err)
		}
	})
	hide := relay.Show(ctx, &dashboards.Cluster{Name: w.name, Nodes: func() []observe.Target { return nodes }})
	w.end = func() {
		hide()
		interrupt()
		observing.Wait()
		defer page.Close()
		w.inConsole = consoleChurn(w.t, page)
	}
	return nil
}

// consoleChurn returns the figures that a console shows now.
func consoleChurn(t *testing.T, page *console.Console) *churn.Churn {
	request := httptest.NewRequest(http.MethodGet, "http://127.0.0.1:8470/api/state", nil)
	request.Header.Set("Authorization", "Bearer token")
	answer := httptest.NewRecorder()
	page.ServeHTTP(answer, request)
	var state console.State
	if err := json.Unmarshal(answer.Body.Bytes(), &state); err != nil || answer.Code != http.StatusOK {
		t.Errorf("%v: %s", err, answer.Body)
	}
	return state.Churn
}
