package view

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// lostReplies reads a run in which the replies to requests for job-0, job-1 and so on were lost, and a command then said something.
func lostReplies(t *testing.T, n int, said string) *Run {
	dir := t.TempDir()
	copyErr := os.CopyFS(dir, os.DirFS("testdata/lost-write"))
	folder, result, err := open(dir)
	if err := errors.Join(copyErr, err); err != nil {
		t.Fatal(err)
	}
	result.Faults, result.Caught, result.Verdict = nil, nil, check.Fail
	result.Findings = []check.Finding{{Check: plan.FindCommand, Verdict: check.Fail, Kind: check.KindCommand, Summary: said, Said: said, When: result.End}}
	tally, lines := request.NewTally(), &bytes.Buffer{}
	for i := range n {
		r := request.Record{Kind: request.Kind{From: "n1", To: "n2", Name: fmt.Sprint("R", i)}, Sent: result.Start + int64(i), Outcome: request.Closed}
		r = tally.Add(r)
		r.Marks = []request.Mark{request.TokenOf(fmt.Append(nil, "job-", i)).Mark("key")}
		json.NewEncoder(lines).Encode(r)
		hit := &request.Hit{Aim: request.Aim{From: "worker", To: "pay", Name: r.Name, Then: request.LoseReply}, Sent: r.Sent}
		result.Faults = append(result.Faults, check.Fault{Kind: check.FaultRequest, From: r.Sent, To: r.Sent, Request: hit})
	}
	summary, noise := tally.Summary(), strings.Repeat("job-171\n", maxLastLines)
	summary.Key = "key"
	err = errors.Join(folder.WriteJSON(runfolder.ResultFile, result), folder.WriteJSON(runfolder.RequestTotalsFile, summary),
		os.WriteFile(folder.Path(runfolder.RequestsFile), lines.Bytes(), 0o644),
		os.WriteFile(folder.Path("n1/stderr.log"), []byte(noise+"took job-17.\n"+noise), 0o644))
	run, readErr := Read(dir)
	if err := errors.Join(err, readErr); err != nil {
		t.Fatal(err)
	}
	return run
}

func TestRead_BlamesARequestOnlyOnEvidence(t *testing.T) {
	for _, c := range []struct {
		faults      int
		said, after string
	}{
		{1, "wrong sum", " after the reply to `R0` from worker to pay was lost."},
		{80, "wrong sum", "."},
		{80, "job-99 ran twice", "."},
		{80, "job-17 ran twice", " after the reply to `R17` from worker to pay was lost."},
		{80, "job-3 job-2 job-1", " after 3 faults at requests that carry job-1 or job-2 or job-3. In the first, the reply to `R1` from worker to pay was lost."},
	} {
		if got := lostReplies(t, c.faults, c.said).Story; got != c.said+c.after {
			t.Errorf("with %d faults: %s", c.faults, got)
		}
	}
}

func TestRead_FollowsAnIdentifier(t *testing.T) {
	run := lostReplies(t, 80, "python3: job-17 ran twice in 500ms")
	all := run.Requests
	if len(all.Trails) != 1 || len(all.Trails[0].Requests) != 1 || len(all.Trails[0].Lines) != 1 || all.Trails[0].Lines[0].Text != "took job-17." {
		t.Errorf("trails: %+v", all.Trails)
	}
	if len(all.Folded) != 79 || len(run.Course) > 10 || all.Sequence.Fault != &run.Faults[17] {
		t.Errorf("%d faults are folded, %d moments are left, and the sequence is around %+v", len(all.Folded), len(run.Course), all.Sequence.Fault)
	}
	if len(run.Links) != 1 || run.Links[0].Failed != 80 {
		t.Errorf("links: %+v", run.Links)
	}
}

func TestKindOf_AMessageWithoutAReplyIsNeverUnanswered(t *testing.T) {
	for name, want := range map[string]int{"basic.ack jobs": 0, "basic.deliver jobs": 0, "basic.publish jobs (confirmed)": 2} {
		total := request.Total{Kind: request.Kind{Protocol: "amqp", Name: name}, Outcomes: map[request.Outcome]int{request.Closed: 2}}
		if got := kindOf(total).Unanswered; got != want {
			t.Errorf("%s: %d are unanswered, want %d", name, got, want)
		}
	}
}
