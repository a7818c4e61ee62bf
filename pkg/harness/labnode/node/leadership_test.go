package node

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// scripted is a Raft whose state the test sets.
type scripted struct {
	Raft
	term  int
	leads bool
}

func (r *scripted) GetState() (int, bool) { return r.term, r.leads }

// observed is the node n1 of three, on a scripted Raft.
type observed struct {
	*service
	t      *testing.T
	script *scripted
}

func observe(t *testing.T, fields Names) observed {
	t.Helper()
	log, err := openEvents(filepath.Join(t.TempDir(), "applied.jsonl"), "n1")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = log.file.Close() })
	o := observed{newService(log, &past{dir: t.TempDir(), dog: newWatchdog()}, "n1", 100), t, &scripted{}}
	o.raft = o.script
	o.join([]string{"n1", "n2", "n3"}, map[string]Call{"Append": {Name: appendEntries, Args: fields}})
	return o
}

func allFields() Names { return Names{"Term": "Epoch", "Entries": "Logs"} }

func (o observed) becomes(term int, leads bool) {
	*o.script = scripted{term: term, leads: leads}
	o.traffic.leadership.poll(o.raft)
}

func (o observed) page(path string) string {
	answer := httptest.NewRecorder()
	o.handler().ServeHTTP(answer, httptest.NewRequestWithContext(o.t.Context(), http.MethodGet, path, nil))
	return answer.Body.String()
}

func (o observed) serves(lines ...string) {
	o.t.Helper()
	page := o.page("/metrics")
	for _, line := range lines {
		if !strings.Contains(page, "\n"+line+"\n") {
			o.t.Errorf("no line %s in:\n%s", line, page)
		}
	}
}

func TestMetrics_FollowElections(t *testing.T) {
	o := observe(t, allFields())
	o.traffic.sends("n2", requestVote, Envelope{"Term": 1})
	o.becomes(1, false)
	o.serves(`raft_role{role="candidate"} 1`)

	o.becomes(2, false) // the poll comes before the request
	o.traffic.sends("n2", requestVote, Envelope{"Term": 2})
	o.becomes(2, false)
	o.traffic.handled(appendEntries, Envelope{"Term": uint8(2), keySender: "n3"})
	o.traffic.handled(appendEntries, Envelope{"Term": 1, keySender: "n2"})
	o.serves(`raft_role{role="follower"} 1`, `raft_known_leader{leader="n3"} 1`, `raft_known_leader{leader="n2"} 0`)

	o.becomes(3, true) // no poll has seen the candidate
	o.becomes(4, false)
	o.serves(
		"raft_term 4", "raft_last_won_term 3", "raft_leader_changes_total 2", `raft_known_leader{leader="n1"} 0`,
		`raft_elections_started_total{kind="vote",reason="timeout"} 3`,
		`raft_elections_finished_total{kind="vote",outcome="timed_out"} 1`,
		`raft_elections_finished_total{kind="vote",outcome="superseded"} 1`,
		`raft_elections_finished_total{kind="vote",outcome="won"} 1`,
		`raft_stepdowns_total{reason="higher_term"} 1`,
	)

	log, err := os.ReadFile(o.log.file.Name())
	if err != nil {
		t.Fatal(err)
	}
	var events []string
	for _, m := range regexp.MustCompile(`"term":(\d+),"event":"\w+","\w+":"(\w+)"`).FindAllStringSubmatch(string(log), -1) {
		events = append(events, m[1]+" "+m[2])
	}
	const want = "1 candidate, 2 follower, 2 candidate, 2 follower, 2 n3, 3 leader, 3 n1, 4 follower"
	if got := strings.Join(events, ", "); got != want {
		t.Errorf("events: %s, want %s", got, want)
	}
}

func TestMetrics_OnlyGetStateMakesALeader(t *testing.T) {
	o := observe(t, allFields())
	o.becomes(1, false)
	o.traffic.sends("n2", appendEntries, Envelope{"Term": 7})
	if len(o.traffic.leadership.hints) == 0 {
		t.Error("the request has not asked for a poll")
	}
	o.serves("raft_term 1", "raft_last_won_term 0", "raft_is_leader 0")
}

func TestMetrics_CountHeartbeatsInAnySecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := observe(t, allFields())
		for range 25 {
			time.Sleep(100 * time.Millisecond)
			o.traffic.sends("n2", appendEntries, Envelope{"Entries": []any{}})
			o.traffic.sends("n3", appendEntries, Envelope{"Entries": []any{1}})
			o.traffic.sends("n3", requestVote, Envelope{})
		}
		o.serves(`raft_heartbeats_sent_total{peer="n2"} 25`, `raft_heartbeats_per_second_max{peer="n2"} 10`, `raft_heartbeats_sent_total{peer="n3"} 0`)
		time.Sleep(750 * time.Millisecond)
		if status := o.page("/v1/status"); !strings.Contains(status, `"heartbeats":{"last_second":3,"peak":10}`) {
			t.Errorf("status: %s", status)
		}
	})
}

func TestMetrics_LeaveOutWhatWasNotRecognised(t *testing.T) {
	o := observe(t, Names{"Entries": ""})
	if page := o.page("/metrics"); strings.Contains(page, "heartbeats") || strings.Contains(page, "raft_known_leader") {
		t.Errorf("metrics:\n%s", page)
	}
}
