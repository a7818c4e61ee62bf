package raft

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

func idleRun() *check.Run {
	run := soundRun()
	run.Missing = check.Clients
	run.History = nil
	return run
}

func TestIdleRun_KeepsTheChecksThatNeedNoClient(t *testing.T) {
	for _, f := range check.Judge(t.Context(), idleRun(), With()) {
		want := check.Pass
		if f.Check == "commit-progress" {
			want = check.NotObserved
		}
		if f.Verdict != want {
			t.Errorf("%s: %s, want %s: %s", f.Check, f.Verdict, want, f.Summary)
		}
	}
}

func TestIdleRun_NeedNotCommit(t *testing.T) {
	run := idleRun()
	for _, node := range run.Nodes {
		drop(run, node, observe.EventCommit)
	}
	if f := judgeOf(t, "commit-rule")(t.Context(), run); f.Verdict != check.NotObserved {
		t.Errorf("%+v", f)
	}
}
