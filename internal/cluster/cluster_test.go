package cluster

import (
	"errors"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/evidence/observe"
)

func TestStart_PointsLinksAtNodes(t *testing.T) {
	c, links := startFake(t, nil)
	if len(links.upstreams) != 6 {
		t.Fatalf("%d links know their upstream, want 6", len(links.upstreams))
	}
	for _, e := range c.Endpoints() {
		for l, address := range links.upstreams {
			if l.To == e.ID && address != e.Peer {
				t.Errorf("%s leads to %s, want %s", l.Name(), address, e.Peer)
			}
		}
	}
}

func TestRestart_KeepsAddresses(t *testing.T) {
	c, _ := startFake(t, nil)
	before := c.Endpoints()
	if err := c.Kill([]string{"n2"}); err != nil {
		t.Fatal(err)
	}
	if got := c.State("n2"); got != Down {
		t.Fatalf("a killed node is %s", got)
	}
	if err := c.Restart(t.Context(), []string{"n2", "n3"}); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(before, c.Endpoints()); diff != "" {
		t.Errorf("the restart has changed the nodes:\n%s", diff)
	}
	err := c.Await(t.Context(), "second incarnations", func(s Snapshot) bool { return s.Views["n2"].Starts == 2 && s.Views["n3"].Starts == 2 })
	if err != nil {
		t.Fatal(err)
	}
	if got := c.Unexpected(); len(got) != 0 {
		t.Errorf("exits that the test caused count as unexpected: %v", got)
	}
}

func TestBeforeKill_NamesRunningNodesAlone(t *testing.T) {
	var told []string
	c, _ := startFake(t, func(o *Options) { o.BeforeKill = func(nodes []string) { told = append(told, nodes...) } })
	if err := c.Pause(t.Context(), []string{"n2"}); err != nil {
		t.Fatal(err)
	}
	if err := c.Kill([]string{"n2", "n3"}); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(told, []string{"n3"}) {
		t.Errorf("BeforeKill got %v, want only n3: a paused node answers no scrape", told)
	}
}

func TestPauseResume(t *testing.T) {
	c, _ := startFake(t, nil)
	if err := c.Pause(t.Context(), []string{"n2"}); err != nil {
		t.Fatal(err)
	}
	if state := stateOf(c.nodes[1].process.Pid()); state != "T" {
		t.Errorf("after a pause the process is in state %s", state)
	}
	if err := c.Pause(t.Context(), []string{"n2"}); err == nil {
		t.Error("a paused node was paused again")
	}
	if err := c.Resume([]string{"n2"}); err != nil {
		t.Fatal(err)
	}
	if err := c.Stop(t.Context(), []string{"n2"}); err != nil {
		t.Errorf("a resumed node does not stop cleanly: %v", err)
	}
}

func TestStop_OfAPausedNode(t *testing.T) {
	c, _ := startFake(t, nil)
	if err := c.Pause(t.Context(), []string{"n2"}); err != nil {
		t.Fatal(err)
	}
	if err := c.Stop(t.Context(), []string{"n2"}); err != nil {
		t.Errorf("a paused node does not stop cleanly: %v", err)
	}
}

func TestStop_DemandsExitCodeZero(t *testing.T) {
	c, _ := startFake(t, func(o *Options) { o.Flags = map[string]string{"fail": "stop"} })
	if err := c.Stop(t.Context(), []string{"n1"}); !errors.Is(err, ErrUncleanStop) {
		t.Errorf("exit code 1 after SIGTERM gave %v", err)
	}
}

func TestStop_SendsTheSystemsSignal(t *testing.T) {
	c, _ := startFake(t, func(o *Options) {
		sys := *o.System
		sys.StopSignal = "SIGINT"
		o.System, o.Flags = &sys, map[string]string{"fail": "stop"} // only after SIGTERM
	})
	if err := c.Stop(t.Context(), []string{"n1"}); err != nil {
		t.Error(err)
	}
}

func TestUnexpectedExit_IsKept(t *testing.T) {
	c, _ := startFake(t, func(o *Options) { o.Flags = map[string]string{"fail": "later"} })
	c.starter.watches.Wait() // every exit has been looked at
	if got := c.Unexpected(); len(got) != 3 {
		t.Errorf("%d exits kept, want 3: %v", len(got), got)
	}
}

func TestUnknownNode(t *testing.T) {
	c, _ := startFake(t, nil)
	if err := c.Kill([]string{"n9"}); !errors.Is(err, ErrUnknownNode) {
		t.Errorf("killing n9 gave %v", err)
	}
}

func TestStart_TellsRefusedSettingsFromOtherEnds(t *testing.T) {
	opts := fakeOptions(t.TempDir(), fakeBin(t), newFakeLinks())
	opts.Flags = map[string]string{"fail": "start"} // exit code 3
	_, err := Start(t.Context(), opts)
	if _, ok := errors.AsType[*SettingsError](err); !ok || !strings.Contains(err.Error(), "fake: told to fail") {
		t.Errorf("exit code 3 before the ready line gave %v", err)
	}
	opts.Dir, opts.Bin = t.TempDir(), fakeBin(t)
	opts.Flags = map[string]string{"http-listen": "nowhere"} // exit code 1
	_, err = Start(t.Context(), opts)
	if _, ok := errors.AsType[*SettingsError](err); ok || err == nil {
		t.Errorf("exit code 1 before the ready line gave %v", err)
	}
}

func TestStart_ATakenPortIsASettingOnlyIfTheUserChoseIt(t *testing.T) {
	for taken, want := range map[string]bool{"": false, "127.0.0.1:80": true} {
		opts := fakeOptions(t.TempDir(), fakeBin(t), newFakeLinks())
		opts.Flags = map[string]string{"fail": "port", "taken": taken}
		_, err := Start(t.Context(), opts)
		if _, refused := errors.AsType[*SettingsError](err); refused != want || err == nil || !strings.Contains(err.Error(), "is in use") {
			t.Errorf("with the taken address %q: refused settings %t, %v", taken, refused, err)
		}
	}
}

// A killed or paused node is not a leader. The view of a restarted node never shows its earlier process.
func TestSnapshot_LeaderRuns(t *testing.T) {
	c, _ := startFake(t, nil)
	want := func(leader string) {
		t.Helper()
		if got := c.Snapshot().Leader(); got != leader {
			t.Errorf("%q leads, want %q", got, leader)
		}
	}
	want("n1")
	if err := c.Pause(t.Context(), []string{"n1"}); err != nil {
		t.Fatal(err)
	}
	want("")
	if err := c.Resume([]string{"n1"}); err != nil {
		t.Fatal(err)
	}
	want("n1")
	if err := c.Kill([]string{"n1"}); err != nil {
		t.Fatal(err)
	}
	want("")
	if got := c.Snapshot().Views["n1"]; got.Role != observe.RoleLeader || c.Snapshot().MaxTerm() != 1 {
		t.Errorf("the dead leader's view is %+v, the highest running term %d, want 1", got, c.Snapshot().MaxTerm())
	}
	for starts := 2; starts < 5; starts++ {
		if err := c.Restart(t.Context(), []string{"n1", "n2"}); err != nil {
			t.Fatal(err)
		}
		for _, n := range []string{"n1", "n2"} {
			if v := c.Snapshot().Views[n]; v.Starts != starts || !v.Running {
				t.Errorf("after start %d of %s its view is %+v", starts, n, v)
			}
		}
	}
}

// An Await sees that a process has ended by itself.
func TestAwait_SeesANodeEndByItself(t *testing.T) {
	c, _ := startFake(t, nil)
	if err := c.nodes[0].process.Signal(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if err := c.Await(t.Context(), "no leader", func(s Snapshot) bool { return s.Leader() == "" }); err != nil {
		t.Error(err)
	}
}
