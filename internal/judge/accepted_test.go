package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/driver/registry"
	"whitewater/internal/plan"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

func TestAccepted_CarriesNoFailure(t *testing.T) {
	for name, c := range map[string]struct {
		status   int
		ok, read string
		want     check.Verdict
	}{
		"it was applied":            {202, "", "v", check.Pass},
		"it was only queued":        {202, "", "", check.Unknown},
		"the file says it was done": {202, "status == 202", "", check.Fail},
		"the status says so":        {200, "", "", check.Fail},
		"nobody wrote that":         {202, "", "other", check.Fail},
	} {
		r := completed(t, &plan.Plan{})
		r.answers.workload, _ = workload.Named("kv")
		r.answers.workload = r.answers.workload.Promising(nil)
		r.system.Client.Requests = map[string]registry.Request{"get": {}, "put": {OK: c.ok}}
		put, get := checktest.OK(1, "a", load.Put, "k", 1, 2), checktest.OK(2, "a", load.Get, "k", 3, 4)
		put.Input, put.Attempts = "v", []load.Attempt{{Status: c.status, Outcome: load.OK, Call: put.Call, Return: put.Return}}
		get.Output, get.Found = c.read, c.read != ""
		var got check.Finding
		e := &check.Run{History: []load.Operation{put, get}}
		for _, f := range r.decide(r.answers.judgeWorkload(t.Context(), e, r.answers.checks(e))) {
			if f.Check == "linearizability" {
				got = f
			}
		}
		if got.Verdict != c.want {
			t.Errorf("%s: %s, want %s", name, checktest.Show(got), c.want)
		}
	}
}
