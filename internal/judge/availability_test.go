package judge

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/http1"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// limitedRun has 20 requests that are served during a fault. A test changes the last one, which is sent in second 20.
type limitedRun struct {
	*judgment
	all    []request.Record
	last   *request.Record
	missed uint64
}

func (r *limitedRun) end(outcome request.Outcome, status string, after time.Duration) {
	r.last.Outcome = outcome
	r.last.Status = status
	r.last.Ended = r.last.Sent + int64(after)
}

func (r *limitedRun) starve(from int64) {
	r.course.Troubles = []runfolder.Trouble{{Kind: runfolder.NodesWaited, From: from, To: from + 2*sec, Lost: 2 * time.Second}}
}

// cut adds a fault of these links that lasts from a moment to the end.
func (r *limitedRun) cut(from int64, links ...[2]string) {
	r.course.Faults = append(r.course.Faults, check.Fault{From: from, Links: links})
}

func judgeLimits(t *testing.T, change func(*limitedRun)) check.Finding {
	t.Helper()
	known := &facts{
		plan:   &plan.Plan{Expect: plan.Expect{Availability: 1, Latency: yamlfile.Duration(time.Second)}},
		system: &system.System{Tests: system.Tests{Suite: "true"}},
	}
	known.course.State = runfolder.State{Start: 1, At: 30 * sec, Served: true, Ending: runfolder.Completed}
	known.course.Faults = []check.Fault{{Kind: check.FaultKill, From: sec}}
	driver := runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.ParallelDriver), From: 1, To: 25 * sec}
	kind := request.Kind{From: network.Clients, To: "api", Protocol: http1.Protocol{}.Name(), Name: "GET /"}
	var all []request.Record
	for i := int64(1); i <= 20; i++ {
		all = append(all, request.Record{Kind: kind, Connection: int(i), Sent: i * sec, Ended: i*sec + 1, Outcome: request.OK})
	}
	folder := &runfolder.Folder{Dir: t.TempDir()}
	r := &limitedRun{all: all, last: &all[len(all)-1]}
	r.judgment = newJudgment(folder, known, records{commands: runfolder.Commands{Executions: []runfolder.Execution{driver}}})
	change(r)

	var lines bytes.Buffer
	tally := request.NewTally()
	for _, one := range all {
		if err := json.NewEncoder(&lines).Encode(tally.Add(one)); err != nil {
			t.Fatal(err)
		}
	}
	summary := tally.Summary()
	summary.Missed = r.missed
	writeErr := errors.Join(os.WriteFile(folder.Path(runfolder.RequestsFile), lines.Bytes(), 0o600), folder.WriteJSON(runfolder.RequestTotalsFile, summary))
	found, err := r.limits.findings(t.Context(), &check.Run{})
	if err := errors.Join(writeErr, err); err != nil {
		t.Fatal(err)
	}
	return r.decide(found)[0]
}

func TestAvailability_OfTests(t *testing.T) {
	const slow = 2 * time.Second
	for want, cases := range map[check.Verdict]map[string]func(*limitedRun){
		check.Pass: {
			"404":                     func(r *limitedRun) { r.end(request.Error, "404", 1) },
			"401":                     func(r *limitedRun) { r.end(request.Error, "401", 1) },
			"the caller ends at once": func(r *limitedRun) { r.end(request.Abandoned, "", time.Millisecond) },
			"between services":        func(r *limitedRun) { r.last.From = "front"; r.end(request.Closed, "", 1) },
			"after the load":          func(r *limitedRun) { r.last.Sent = 26 * sec; r.end(request.Closed, "", 1) },
			"the clients are cut off": func(r *limitedRun) {
				r.course.Faults = append(r.course.Faults, check.Fault{From: 10 * sec, To: 11 * sec, Links: [][2]string{{network.Clients, "api"}}})
				r.last.Connection = 1 // it was idle during that fault
				r.end(request.Closed, "", 1)
			},
		},
		check.Fail: {
			"503":          func(r *limitedRun) { r.end(request.Error, "503", 1) },
			"inside a 200": func(r *limitedRun) { r.last.ErrorInside = "an error of GraphQL" },
			"429":          func(r *limitedRun) { r.end(request.Error, "429", 1) },
			"closed":       func(r *limitedRun) { r.end(request.Closed, "", 1) },
			"timed out":    func(r *limitedRun) { r.end(request.Abandoned, "", slow) },
			"still open":   func(r *limitedRun) { r.end(request.Open, "", slow) },
			"busy earlier": func(r *limitedRun) { r.starve(5 * sec); r.end(request.OK, "200", slow) },
			"the clients are cut off from another node": func(r *limitedRun) {
				r.cut(15*sec, [2]string{network.Clients, "db"})
				r.end(request.Error, "503", 1)
			},
			"timed out, and another route is always slow": func(r *limitedRun) {
				r.course.Faults[0].From = 5 * sec
				r.all[0].Name = "GET /export"
				r.all[0].Replied = r.all[0].Sent + sec
				r.end(request.Abandoned, "", time.Second/2)
			},
			"refused": func(r *limitedRun) {
				r.last.Protocol = request.TCP
				r.last.Name = request.Connect
				r.end(request.Closed, "", 1)
			},
		},
		check.Unknown: {
			"a fault between nodes hides all requests": func(r *limitedRun) {
				r.cut(15*sec, [2]string{network.Clients, "api"}, [2]string{"api", "db"})
			},
			"the suite always hangs up": func(r *limitedRun) {
				first := runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.First), From: 1, To: sec + 2, Outcome: runfolder.Succeeded}
				r.commands.Executions = append(r.commands.Executions, first)
				r.all[0].Outcome = request.Abandoned
				r.end(request.Abandoned, "", slow)
			},
			"inside a 200, also before the fault": func(r *limitedRun) {
				r.course.Faults[0].From = 5 * sec
				r.all[0].ErrorInside = "an error of GraphQL"
				r.last.ErrorInside = "an error of GraphQL"
			},
			"messages are no successes": func(r *limitedRun) {
				for i := range 15 {
					r.all[i].Lone = true
				}
			},
			"a message needs no reply": func(r *limitedRun) { r.last.Lone = true; r.end(request.Abandoned, "", slow) },
			"unreadable":               func(r *limitedRun) { r.last.Protocol = request.TCP },
			"not recorded":             func(r *limitedRun) { r.missed = 1 },
			"busy and slow":            func(r *limitedRun) { r.starve(20 * sec); r.end(request.OK, "200", slow) },
			"busy and timed out":       func(r *limitedRun) { r.starve(20 * sec); r.end(request.Abandoned, "", slow) },
		},
	} {
		for name, change := range cases {
			if got := judgeLimits(t, change); got.Verdict != want {
				t.Errorf("%s: %s, want %s: %s", name, got.Verdict, want, got.Summary)
			}
		}
	}
}

func TestAvailability_IsEnoughOfACheckForDrivers(t *testing.T) {
	drivers := runfolder.Commands{Chosen: []runfolder.Command{{Kind: runfolder.ParallelDriver}}}
	for share, enough := range map[float64]bool{0: false, 1: true} {
		known := &facts{plan: &plan.Plan{Expect: plan.Expect{Availability: share}}, system: &system.System{Tests: system.Tests{Folder: "tests"}}}
		r := newJudgment(&runfolder.Folder{}, known, records{commands: drivers})
		if why := r.tests.uncheckedBecause(nil); (why == "") != enough {
			t.Errorf("availability %v: unchecked because %q", share, why)
		}
	}
}
