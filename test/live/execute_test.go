package live

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/pkg/harness/load"
)

// live runs a scenario on real processes of raftnode. "at" is called at each step, and may be nil.
func live(ctx context.Context, t *testing.T, text string, at func(runner.Live, stage.Progress)) runfolder.Result {
	t.Helper()
	file, err := os.ReadFile("../../examples/raftnode.yaml")
	if err != nil {
		t.Fatal(err)
	}
	raftnode, systemErr := system.Parse("raftnode.yaml", file)
	s, err := plan.Parse("f", []byte("name: x\nexpect: {ok: {get: 1}}\nload: {clients: 3, keys: 3, rate: 100}\n"+text))
	if err := errors.Join(systemErr, err); err != nil {
		t.Fatal(err)
	}
	o := runner.Options{System: raftnode, Dir: filepath.Join(t.TempDir(), "run"), Tools: runner.Tools{Bin: cmdtest.Bin(t)}, Seed: 1}
	if at != nil {
		o.Watch = func(l runner.Live) (runner.Observer, error) { return observer{l, at}, nil }
	}
	result, err := trial.Execute(ctx, s, o)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

type observer struct {
	live runner.Live
	at   func(runner.Live, stage.Progress)
}

func (observer) Done(load.Operation)         {}
func (observer) Close()                      {}
func (o observer) Progress(p stage.Progress) { o.at(o.live, p) }

func TestRun_ASoundSystem(t *testing.T) {
	t.Parallel()
	result := live(t.Context(), t, `timeline:
  - await: {ops: 30}
  - repeat:
      times: 2
      steps:
        - {kill: follower, as: F, name: down}
        - await: {ops: 15}
        - heal: down
        - await: {caught_up: F}
        - {pause: F, name: still}
        - await: {ops: 5}
        - heal: still
  - {partition: {groups: [leader, rest]}, name: cut}
  - await: {elected: any}
  - heal: cut
  - await: {ops: 30}
`, nil)
	if result.Verdict == check.Unknown && result.Starved {
		cmdtest.SkipOnBusyHost(t, result.Summary)
	}
	if result.Verdict != check.Pass || len(result.Faults) != 5 {
		t.Fatal(verdicts(result))
	}
	for i, f := range result.Faults[:4] {
		if next := result.Faults[i+1]; f.To == 0 || f.To > next.From || i%2 == 0 && !slices.Equal(f.Nodes, next.Nodes) {
			t.Errorf("%+v is followed by %+v; want it healed before, and each pause on the node that was killed", f, next)
		}
	}
	moved := result.Folder + " moved"
	if err := os.Rename(result.Folder, moved); err != nil {
		t.Fatal(err)
	}
	if again := judged(t, moved); verdicts(again) != verdicts(result) {
		t.Errorf("live:\n%s\nfrom the moved folder:\n%s", verdicts(result), verdicts(again))
	}
	most := 0
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		moment := result.Start + random.Int64N(result.End-result.Start)
		cut := judged(t, cutAt(t, moved, moment, random))
		if most = max(most, cut.Load["get"]); cut.Verdict != check.Unknown || !cut.Interrupted {
			t.Errorf("seed %d, killed after %v: %s: %s", seed, time.Duration(moment-result.Start), cut.Verdict, cut.Summary)
		}
	}
	if most == 0 {
		t.Error("no operation of a killed run was judged")
	}
}

func TestRun_ATakenPortIsNoFailure(t *testing.T) {
	t.Parallel()
	var once sync.Once
	result := live(t.Context(), t, "timeline: [await: {ops: 10}, kill: n1, {restart: n1, name: back, after: 500ms}]", func(l runner.Live, p stage.Progress) {
		if p.Phase != "back" {
			return
		}
		once.Do(func() {
			thief, err := net.Listen("tcp", strings.TrimPrefix(l.Cluster.Endpoints()[0].URL, "http://"))
			if err != nil {
				t.Error(err)
				return
			}
			t.Cleanup(func() { thief.Close() })
		})
	})
	if result.Verdict != check.Unknown || !strings.Contains(result.Summary, "had taken a port of n1") {
		t.Error(verdicts(result))
	}
}

// The timelines of the next two tests would take an hour.

func TestRun_EndsOnceAPlantedBugIsCaught(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	result := live(ctx, t, `cluster: {flags: {heartbeat-interval: 30ms}}
timeline: [{await: {ops: 1}, after: 1h}]
expect_fail: {checks: [heartbeat-rate]}
`, nil)
	if result.Verdict != check.Pass || result.Interrupted {
		t.Error(verdicts(result))
	}
	if again := judged(t, result.Folder); verdicts(again) != verdicts(result) {
		t.Errorf("live:\n%s\nfrom the folder:\n%s", verdicts(result), verdicts(again))
	}
}

func TestRun_AnInterruptDuringAFaultIsNoFailure(t *testing.T) {
	t.Parallel()
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	result := live(ctx, t, "timeline: [await: {ops: 20}, kill: majority, {load: resume, after: 2s}, {restart: all, name: end, after: 1h}]", func(_ runner.Live, p stage.Progress) {
		if p.Phase == "end" {
			interrupt()
		}
	})
	if result.Verdict != check.Unknown || !result.Interrupted || len(result.Load) == 0 {
		t.Error(verdicts(result))
	}
}

func TestRun_BestEffortSkipsWhatCannotBeDone(t *testing.T) {
	t.Parallel()
	result := live(t.Context(), t, `best_effort: true
timeline:
  - await: {ops: 30}
  - {kill: all, name: first}
  - {pause: leader, name: impossible, within: 50ms}
  - heal: impossible
  - {await: {elected: any}, within: 50ms}
  - heal: first
`, nil)
	if result.Verdict == check.Fail || len(result.Faults) != 1 || strings.Contains(verdicts(result), "timeline") {
		t.Errorf("%+v\n%s", result.Faults, verdicts(result))
	}
}
