package campaignview

import (
	"bytes"
	"fmt"
	"html"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// sample returns a hunt with something in every section. Each text of the user or the system ends with suffix.
func sample(t *testing.T, dir, suffix string) *View {
	t.Helper()
	f := must(campaignfolder.Create(dir, campaignfolder.Manifest{
		System: "etcd" + suffix, Seed: 7, Shard: 1, Shards: 1, Again: "harness hunt etcd" + suffix,
		Faults: []string{"kill" + suffix, "pause" + suffix}, Unavailable: map[string]string{"clock" + suffix: "needs machines" + suffix},
	}))
	cause, scenario := "durability"+suffix, "small #1.yaml"
	failure := campaignfolder.Failure{
		Cause: cause, Summary: "2 writes are lost" + suffix, Run: 2, At: 75,
		Found:    campaignfolder.Example{Report: "found.html"},
		Smallest: &campaignfolder.Example{Scenario: scenario, Report: "report?.html", Faults: 1, Clients: 2, Seconds: 3, Failed: 9, Tried: 10, Otherwise: 1, OtherCauses: []string{"crash: no\nlog"}, Command: "printf %s"},
	}
	errs := []error{f.SaveFailure(failure)}
	for _, name := range []string{scenario, "report?.html", "found.html"} {
		errs = append(errs, os.WriteFile(filepath.Join(f.FailureDir(cause), name), []byte("steps:\n  - kill: leader"+suffix+"\n"), 0o644))
	}
	for i, r := range []campaignfolder.Run{
		{Verdict: check.Pass, Faults: map[string]int{"kill" + suffix: 3}, Hit: []string{"sync wal" + suffix}, New: campaignfolder.Reached{States: []string{"a"}, Points: []string{"sync wal" + suffix, "rename snap" + suffix}}},
		{Verdict: check.Fail, Cause: cause, New: campaignfolder.Reached{States: []string{"b"}}},
		{
			Verdict: check.Fail, Cause: cause, Properties: campaignfolder.Shown{Held: []string{"a"}},
			Declared: []campaignfolder.Property{{Key: "a", Kind: "always" + suffix, Message: "paid" + suffix, Code: "a.go:1" + suffix}, {Key: "b", Message: "retried"}},
		},
		{Verdict: check.Fail, Cause: "node-exit: panic" + suffix, Summary: "n1 exited" + suffix},
		{Verdict: check.Fail, Cause: "progress" + suffix, Summary: "no write for 9 s" + suffix, Known: true},
		{Verdict: check.Unknown, Check: "load", Summary: "too few writes" + suffix},
	} {
		r.Number, r.At = i+1, 37.5*float64(i+1)
		errs = append(errs, f.Add(r))
	}
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
	return must(Read(f))
}

func render(t *testing.T, h *View) (page, ending string) {
	t.Helper()
	var p, e bytes.Buffer
	if err := h.WritePage(&p); err != nil {
		t.Fatal(err)
	}
	if err := h.WriteEnding(&e); err != nil {
		t.Fatal(err)
	}
	return p.String(), e.String()
}

func wantInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("no %q at its place in:\n%s", part, text)
		}
	}
}

func TestWrite_Everything(t *testing.T) {
	h := sample(t, t.TempDir(), "")
	page, ending := render(t, h)
	wantInOrder(t, page, "2 distinct failures in 6 runs", "2 writes are lost", "In 2 runs, first in run 2 after 1 min 15 s", "fails in 9 of 10 runs",
		"- kill: leader", "n1 exited", "No scenario was kept", "Known failures", "no write for 9 s", "<td>kill</td><td>3</td><td>1</td>", "<td>sync wal</td>",
		`d="M46 130H87V70.0H127V10.0H290"`, "never reached", "<li>pause</li>", "needs machines", "<li>rename snap</li>", "load: too few writes")
	wantInOrder(t, ending, "fail    durability: 2 writes are lost", "1 fault, 2 clients, 3.0 s; fails in 9 of 10 runs, and in 1 more with another cause (crash: no log)", "- kill: leader", "report: ", "again:  ",
		"fail    node-exit: n1 exited", "known   progress: no write",
		"\n6 runs in 3 min 45 s of search (1 passed, 4 failed, 1 unknown), 2 distinct failures and 1 known; "+h.PagePath()+"\n")
	links := regexp.MustCompile(`href="([^"]*)"`).FindAllStringSubmatch(page, -1)
	if len(links) != 3 {
		t.Errorf("links: %v", links)
	}
	for _, link := range links {
		if _, err := os.Stat(filepath.Join(h.dir, must(url.Parse(html.UnescapeString(link[1]))).Path)); err != nil {
			t.Error(err)
		}
	}
	if r := h.Results(); len(r) != 2 || r[0].Verdict != check.Fail || !strings.Contains(r[0].Again, "small #1.yaml") || r[1].Scenario != "hunt etcd: node-exit: panic" {
		t.Errorf("results: %+v", r)
	}
}

func TestWrite_FoldsOnlyLongScenarios(t *testing.T) {
	for suffix, folded := range map[string]bool{"": false, strings.Repeat("\n  - kill: n1", 20): true} {
		h := sample(t, t.TempDir(), "")
		file := filepath.Join(must(campaignfolder.Open(h.dir)).FailureDir("durability"), "small #1.yaml")
		if err := os.WriteFile(file, []byte("steps:"+suffix), 0o644); err != nil {
			t.Fatal(err)
		}
		page, _ := render(t, h)
		if strings.Contains(page, "<summary>The scenario: 21 lines</summary>") != folded || !strings.Contains(page, "<pre>steps:") {
			t.Errorf("folded must be %t:\n%s", folded, page)
		}
	}
}

func TestWrite_TextStaysText(t *testing.T) {
	h := sample(t, filepath.Join(t.TempDir(), "it's $HOME <i>"), "</pre><i>\"\x1b[2J")
	page, ending := render(t, h)
	if strings.Contains(page, "<i>") || strings.Contains(ending, "\x1b") {
		t.Errorf("markup or escape sequences in:\n%s\n%s", page, ending)
	}
	command := html.UnescapeString(regexp.MustCompile(`class="command">(.*)</pre>`).FindStringSubmatch(page)[1])
	if _, err := os.Stat(string(must(exec.Command("sh", "-c", command).Output()))); err != nil {
		t.Errorf("%s: %v", command, err)
	}
}

func TestWrite_ShowsNoFileOutsideTheFailure(t *testing.T) {
	h := sample(t, t.TempDir(), "")
	h.Failures[0].Failure.Smallest.Scenario = "../../hunt.json"
	if page, _ := render(t, h); strings.Contains(page, "digest") || strings.Contains(page, "hunt.json") {
		t.Error("the page shows hunt.json")
	}
}

func TestWritePage_StaysSmall(t *testing.T) {
	const runs = 100_000
	h := &View{Summary: campaignfolder.Summary{Verdict: check.Fail, Runs: runs, Seconds: runs}, dir: t.TempDir()}
	for i := range runs {
		h.Growth = append(h.Growth, campaignfolder.Total{At: float64(i), States: i, Lines: i, Points: i})
		if i%10 == 0 {
			g := campaignfolder.Group{Cause: fmt.Sprint("cause ", i), Summary: strings.Repeat("long ", 200), Runs: 1}
			h.Failures, h.Known, h.Unknowns = append(h.Failures, g), append(h.Known, g), append(h.Unknowns, g)
			h.Points = append(h.Points, campaignfolder.Count{Name: fmt.Sprint("point ", i), Times: max(0, runs/2-i)})
		}
	}
	page, ending := render(t, h)
	if len(page) > 150_000 || strings.Count(ending, "\n") > 100 {
		t.Errorf("the page has %d bytes, the ending %d lines", len(page), strings.Count(ending, "\n"))
	}
	wantInOrder(t, page, "10,000 distinct failures in 100,000 runs", "and 9,960 more", "and 4,800 more")
}

func TestWrite_EmptyHunt(t *testing.T) {
	h := must(Read(must(campaignfolder.Create(t.TempDir(), campaignfolder.Manifest{Shards: 3}))))
	page, ending := render(t, h)
	wantInOrder(t, page, `<header class="unknown">`, "No run has ended", "No runs of shards 1-3 of 3")
	wantInOrder(t, ending, "missing no runs of shards 1-3 of 3", "unknown no run has ended")
	if r := h.Results(); len(r) != 1 || r[0].Verdict != check.Unknown {
		t.Errorf("results: %+v", r)
	}
}

func TestWrite_AdviceForARareFailure(t *testing.T) {
	for failed, advised := range map[int]bool{5: true, 6: false} {
		group := campaignfolder.Group{Failure: &campaignfolder.Failure{Smallest: &campaignfolder.Example{Failed: failed, Tried: 10}}}
		if size := sample(t, t.TempDir(), "").exampleOf(group).Size; strings.Contains(size, "longer --shrink-for") != advised {
			t.Error(size)
		}
	}
}
