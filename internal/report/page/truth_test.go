package page

import (
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// at returns the clock at a number of seconds after the clients began.
func at(seconds float64) int64 { return int64((seconds + 10) * float64(time.Second)) }

func put(id int, seconds float64) load.Operation {
	return load.Operation{
		ID: id, Client: "c1", Kind: load.Put, Key: "r0", Input: "v", Call: at(seconds) - 1, Return: at(seconds), Outcome: load.OK,
		Attempts: []load.Attempt{{Node: "n1"}},
	}
}

// reportText returns the visible text of the report of a failed run with one node.
func reportText(t *testing.T, history []load.Operation, faults []check.Fault, findings ...check.Finding) string {
	t.Helper()
	dir := t.TempDir()
	var lines, page strings.Builder
	for _, op := range history {
		if err := json.NewEncoder(&lines).Encode(op); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(filepath.Join(dir, "n1"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{runfolder.HistoryFile: lines.String(), "n1/stderr.log": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	folder := runfolder.Folder{Dir: dir}
	if err := folder.WriteResult(runfolder.Result{Verdict: check.Fail, Start: at(0), End: at(60), Faults: faults, Findings: findings}); err != nil {
		t.Fatal(err)
	}
	run, err := view.Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := Write(&page, run); err != nil {
		t.Fatal(err)
	}
	text := regexp.MustCompile(`(?s)<script.*</script>|<style.*</style>|<[^>]*>`).ReplaceAllString(page.String(), "")
	return strings.Join(strings.Fields(html.UnescapeString(text)), " ")
}

func TestWrite_SaysOnlyWhatIsTrue(t *testing.T) {
	var many []load.Operation
	var listed []int
	for id := 1; id <= 1090; id++ {
		many, listed = append(many, put(id, 23.2)), append(listed, id)
	}
	loss := func(when float64, count int, ids ...int) []check.Finding {
		return []check.Finding{{Check: "durability", Verdict: check.Fail, When: at(when), Count: count, Operations: ids}}
	}
	fault := func(kind string, from, to float64) []check.Fault {
		return []check.Fault{{Kind: kind, Nodes: []string{"n1"}, From: at(from), To: at(to)}}
	}
	read := load.Operation{ID: 2, Client: "c2", Kind: load.Get, Key: "r0", Output: "old", Call: at(30), Return: at(31), Outcome: load.OK}
	wrong := []check.Finding{{Check: "linearizability", Verdict: check.Fail, When: at(31), Operations: []int{2, 1}}}
	exit := []check.Finding{
		{Check: "commit-progress", Verdict: check.Fail, When: at(1), Summary: "nothing was committed"},
		{Check: "timeline", Verdict: check.Fail, When: at(7), Summary: "no leader in time"},
		{Check: "node-exit", Verdict: check.Fail, When: at(2), Node: "n1", Summary: "n1 exited by itself: panic: boom"},
	}
	for _, c := range []struct {
		name      string
		history   []load.Operation
		faults    []check.Fault
		findings  []check.Finding
		want, not string
	}{
		{"date of a loss", many[:1], nil, loss(67.9, 0, 1), "23.20 s n1 acknowledged the first write that was lost", "durability at 67.9"},
		{"count in the headline", many, nil, loss(23.2, 1090, listed[:1000]...), "acknowledged 1090 writes", "1000 writes"},
		{"count of the list", many, nil, loss(23.2, 1090, listed[:1000]...), "1000 of the 1090 lost writes", "The 1000 lost"},
		{"count of a release", many, nil, loss(23.2, 0, listed[:1000]...), "at least 1000 writes", "acknowledged 1000"},
		{"one write, once", many[:1], nil, loss(23.2, 1, 1, 1, 1, 1, 1, 1), "1 write that was gone", "lost writes"},
		{"during a cut", many[:1], fault(check.FaultPartition, 20, 25), loss(23.2, 1, 1), "the first at 23.2 s, while the network was split", "gone after"},
		{"after the fault", []load.Operation{put(1, 5), put(2, 40)}, fault(check.FaultKill, 20, 25), loss(5, 2, 1, 2), "before n1 was killed", "gone after"},
		{"a read with a value", []load.Operation{many[0], read}, nil, wrong, `read r0: "old"`, "no value"},
		{"no revisions", []load.Operation{many[0], read}, nil, append(loss(23.2, 1, 1), wrong...), `wrote r0 = "v".`, "entry 0"},
		{"a stop", nil, fault(check.FaultStop, 20, 25), nil, "n1 was stopped", "restarted"},
		{"a stop in a release", nil, fault(check.FaultRestart, 20, 25), nil, "n1 was stopped", "restarted"},
		{"the cause first", nil, nil, exit, "Failed n1 exited by itself: panic: boom.", "broke this rule"},
	} {
		if text := reportText(t, c.history, c.faults, c.findings...); !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
			t.Errorf("%s: want %q and not %q in: %.900s", c.name, c.want, c.not, text)
		}
	}
}
