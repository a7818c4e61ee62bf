package judge

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/driver/registry"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

const sec = int64(time.Second)

func TestExcuse_OnlyWhileTheTroubleLasted(t *testing.T) {
	for _, kind := range []runfolder.TroubleKind{runfolder.HarnessWaited, runfolder.NodesWaited, runfolder.DiskShort, runfolder.PacketsDropped} {
		for during, want := range map[span]check.Verdict{{1, 9}: check.Fail, {20, 21}: check.Fail, {15, 30}: check.Unknown, {41, 60}: check.Fail} {
			r := completed(t, &plan.Plan{})
			switch kind {
			case runfolder.HarnessWaited:
				r.cpu.waited, r.course.Machine.Waited = time.Second, time.Second
			case runfolder.DiskShort:
				r.course.Machine.DiskShort = "9 MiB"
			case runfolder.PacketsDropped:
				r.course.DroppedPackets = 1
			}
			r.course.Troubles = []runfolder.Trouble{{Kind: kind, From: during.from * sec, To: during.to * sec, Lost: time.Duration((during.to - during.from) * sec)}}
			r.course.Problems = []runfolder.Problem{{Where: plan.FindRestart, Kind: runfolder.Overdue, Since: 15 * sec, When: 35 * sec}}
			if f := r.decide(r.problems.findings())[0]; f.Verdict != want {
				t.Errorf("%s during %v: %s (%s), want %s", kind, during, f.Verdict, f.Summary, want)
			}
		}
	}
}

func TestExits_LackOfMemoryHidesNoLaterCrash(t *testing.T) {
	r := completed(t, &plan.Plan{})
	r.course.Exits = []cluster.Exit{{Node: "n1", Mono: sec, Back: 2 * sec, OutOfMemory: true}, {Node: "n1", Mono: 9 * sec}}
	if all := r.decide(r.exits.findings()); len(all) != 2 || !strings.Contains(all[0].Summary, "memory") || all[0].Verdict != check.Unknown || all[1].Verdict != check.Fail {
		t.Errorf("findings %v", all)
	}
}

func TestJudgeService(t *testing.T) {
	history := []load.Operation{{Call: sec, Return: 2 * sec, Outcome: load.OK}, {Call: 2 * sec, Return: 39 * sec, Outcome: load.Failed}}
	outage := []check.Fault{{From: 2 * sec}, {From: 5 * sec}, {From: 9 * sec}, {From: 20 * sec}, {From: 30 * sec}}
	for _, c := range []struct {
		faults []check.Fault
		drawn  bool
		steps  runfolder.Steps
		want   string
	}{
		{want: "without a fault"},
		{faults: outage},
		{faults: outage, drawn: true, want: "met no operation"},
		{faults: outage[:1], drawn: true, steps: runfolder.Steps{Tried: 4, Skipped: 2}},
		{faults: outage[:1], drawn: true, steps: runfolder.Steps{Tried: 4, Skipped: 3}, want: "3 of 4 steps"},
	} {
		r := completed(t, &plan.Plan{BestEffort: c.drawn})
		r.course.Start, r.course.End, r.course.Faults, r.course.Steps = sec, 40*sec, c.faults, c.steps
		found := check.Judge(t.Context(), &check.Run{History: history}, []check.Check{r.answers.service.loadCheck()})
		if (found[0].Verdict == check.Pass) != (c.want == "") || !strings.Contains(found[0].Summary, c.want) {
			t.Errorf("%v, want %q", found[0], c.want)
		}
	}
}

func TestDoubtFile(t *testing.T) {
	op := func(kind load.Kind, at int64, outcome load.Outcome, in, out string) load.Operation {
		return load.Operation{Kind: kind, Key: "k", Input: in, Output: out, Call: at, Return: at + 1, Outcome: outcome, Attempts: []load.Attempt{{Status: 404}}}
	}
	put := op(load.Put, 1, load.OK, "v", "")
	for _, c := range []struct {
		check, applied, want string // want "": it stays a failure
		history              []load.Operation
	}{
		{plan.FindStart, "", "`GET /kv/k` to  got status 404", []load.Operation{op(load.Get, 1, load.Unknown, "", "")}},
		{plan.FindStart, "applied.jsonl", "", nil},
		{"final-reads", "", "`client: requests: get`", []load.Operation{put, op(load.Get, 5, load.Unknown, "", "")}},
		{"linearizability", "", "`client: requests: get`", []load.Operation{put, op(load.Get, 5, load.OK, "", "")}},
		{"linearizability", "", "", []load.Operation{put, op(load.Get, 5, load.OK, "", ""), op(load.Get, 9, load.OK, "", "v")}},
	} {
		r := completed(t, &plan.Plan{})
		r.system.Applied, r.system.Client.Requests = c.applied, map[string]registry.Request{"get": {Send: "GET /kv/${key}"}}
		r.course.Ready, r.course.Served = 1, c.check != plan.FindStart
		found := []check.Finding{{Check: c.check, Verdict: check.Fail}}
		r.file.mistakes = r.file.findMistakes(c.history)
		if r.decide(found); (found[0].Verdict == check.Fail) != (c.want == "") || !strings.Contains(found[0].Summary, c.want) {
			t.Errorf("%v, want %q", found[0], c.want)
		}
	}
}

func TestExcuse_WaitsWhileClientsWereCutOff(t *testing.T) {
	for _, c := range []struct {
		where, caller string
		during        span
		want          check.Verdict
	}{
		{plan.FindTimeline, "clients", span{14, 40}, check.Unknown},
		{plan.FindTimeline, "clients", span{1, 16}, check.Fail},
		{plan.FindTimeline, "n2", span{14, 40}, check.Fail},
		{plan.FindRestart, "clients", span{14, 40}, check.Fail},
	} {
		r := completed(t, &plan.Plan{})
		r.course.Faults = []check.Fault{{From: c.during.from * sec, To: c.during.to * sec, Links: [][2]string{{c.caller, "n1"}}}}
		r.course.Problems = []runfolder.Problem{{Where: c.where, Kind: runfolder.Overdue, Since: 15 * sec, When: 35 * sec}}
		if f := r.decide(r.problems.findings())[0]; f.Verdict != c.want {
			t.Errorf("%+v: %s (%s)", c, f.Verdict, f.Summary)
		}
	}
}

func TestExcuse_NotIfTheRecoveryGotMoreTime(t *testing.T) {
	for times, want := range map[int64]check.Verdict{1: check.Unknown, 2: check.Unknown, 3: check.Fail} {
		r := completed(t, &plan.Plan{})
		waited := times * int64(r.system.Patience())
		r.course.Troubles = []runfolder.Trouble{{Kind: runfolder.NodesWaited, From: sec, To: sec + waited, Lost: time.Duration(waited) * 7 / 10}}
		r.course.Problems = []runfolder.Problem{{Where: plan.FindRecovery, Kind: runfolder.Overdue, Since: sec, When: sec + waited}}
		if f := r.decide(r.problems.findings())[0]; f.Verdict != want {
			t.Errorf("after %d times the limit: %s (%s), want %s", times, f.Verdict, f.Summary, want)
		}
	}
}

func TestAdviseOnFile_SaysItsAdviceOnce(t *testing.T) {
	const advice = "no get has ever succeeded"
	for _, name := range []string{plan.FindStart, findFinalReads} {
		for _, verdict := range []check.Verdict{check.Fail, check.Unknown} {
			for _, class := range []check.Class{check.Safety, check.Liveness} {
				r := completed(t, &plan.Plan{})
				r.file.mistakes = fileMistakes{unserved: name == plan.FindStart, unanswered: advice, reads: true, blind: "but it is blind"}
				found := r.decide([]check.Finding{{Check: name, Verdict: verdict, Class: class}})
				r.file.adviseOnFile(found)
				if strings.Count(found[0].Summary, advice) != 1 {
					t.Errorf("%s, %s, %s: %q", name, verdict, class, found[0].Summary)
				}
			}
		}
	}
}
