// Package doctest_test runs the commands that the pages show, and compares what they print.
package doctest_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
)

// In a new page, write "?" for output that is still unknown.
var update = flag.Bool("update", false, "write what the commands print now into the pages")

// unknownFirstTry matches the first try of a scenario if it has ended unknown, as it may on a busy host.
const unknownFirstTry = `(?s)\Arun +\S+\nunknown .*\n(run +\S+\n)`

// varying lists what may differ between two runs of a page. Both texts are compared after these replacements.
var varying = []struct{ pattern, replacement string }{
	{`"(term|index|revision|last_index|durable_index|commit_index|applied_index)":\d+`, `"$1":0`},
	{`"(incarnation|directory|chaosproxy)": ?"[^"]*"`, `"$1":""`},
	// Any node may win the first election. The pages then transfer leadership to n1, which is refused if n1 is the leader.
	{`\{"leader":"n1","term":0\}|\{"error":"bad_request","message":"[^}]*n1[^}]*"outcome":"none"\}`, "n1 is the leader"},
	{`(?m)^(n\d) +(?:leader|follower) +\d+ +n\d .*`, "$1 is a member"}, // a row of raftnode status
	{`(?m)^(n\d) +(?:follower|pre_candidate|candidate) +\d+ +- .*`, "$1 has no leader"},
	{`NODE +ROLE .*`, "header"}, // its columns are as wide as the rows need
	{`(n\d +no answer) .*`, "$1"},
	{`has revision \d+`, "has a revision"},
	{`is the leader of term \d+`, "is the leader"},
	{`(n\d +voter) +(-|127\.0\.0\.1:\d+)`, "$1"}, // a member's address is known a moment later
	{`cluster [0-9a-f]{16}\n`, "cluster\n"},
	// Either of the other two may win the election after n1 has failed.
	{`"role":"(leader|follower)","term":0,"leader":"n[23]"`, "n2 or n3 is the leader"},
	{`entry \d+ of term \d+(, \d+ bytes of data)?`, "entry"},
	{`kept: entries .*\n`, ""}, // depends on which entries the node knew to be committed when it was stopped
	{`before-recover-\w+\.\w+`, "before-recover"},
	{`recovered term \d+, entries 1 to \d+`, "recovered"},
	{unknownFirstTry, "$1"},
	{`, on try \d|-try-\d`, ""},
	{` +\d+\.\ds  seed \d+ +`, " seconds, seed "},
	{`get \d+, put \d+, append \d+, cas \d+, delete \d+(; \d+ elections?)?`, "operations, elections"},
	{`generate \d+`, "ids"},
	{`first_\w+ 1, .*`, "commands"},
	{`order-\d+ was charged`, "an order was charged"},
	{`\+\S+s n\d returned the id \d+, which n\d had`, "another node had"},
	{`(ok +\texample.com/shop\t)\d+\.\d+s`, "$1 seconds"},
	{`after \d+\.\ds`, "after seconds"},
	{`in \d+\.\ds; runs/\S+`, "in seconds; report"},
	{`"summary": "\+.*"`, "evidence"},
}

// fence matches a block of code: its language, the name of its file if it has one, and its text.
var fence = regexp.MustCompile("(?ms)^```(\\w+)(?: ([\\w./-]+))?\n(.*?)^```$")

// live matches the guides' commands whose output comes from a real cluster.
var live = regexp.MustCompile(`^harness (test|run|hunt|validate|export|up|check \w)`)

// tally matches the numbers of verdicts in a command's last line, which must not vary.
var tally = regexp.MustCompile(`(?m)^\d+ passed, \d+ failed, \d+ unknown`)

// readOnly matches commands that change nothing. They are repeated until they print what the page shows.
var readOnly = regexp.MustCompile(`^(grep|curl -s '?http|bin/raftnode (status|get))`)

// TestPages runs the commands of the pages that show real output.
func TestPages(t *testing.T) {
	if testing.Short() {
		t.Skip("builds all programs and runs several clusters")
	}
	cmdtest.UsePython(t)
	bin := cmdtest.Bin(t)
	for page, needs := range runnable(newShell(t, bin).run("harness doctor")) {
		t.Run(filepath.Base(page), func(t *testing.T) {
			t.Parallel()
			s := newShell(t, bin)
			for _, need := range needs {
				need(s)
			}
			s.runPage(page)
		})
	}
}

// TestExamples: the files that a page shows are those of examples/.
func TestExamples(t *testing.T) {
	page := read(t, "docs/getting-started.md")
	if !strings.Contains(page, "\n"+read(t, "examples/shop/shop.yaml")+"```\n") {
		t.Error("docs/getting-started.md does not show examples/shop/shop.yaml as it is")
	}
	for _, block := range fence.FindAllStringSubmatch(page, -1) {
		if language, code := block[1], block[3]; language == "go" && !strings.Contains(read(t, "examples/shop/api.go"), code) {
			t.Errorf("docs/getting-started.md shows code that examples/shop/api.go does not have:\n%s", code)
		}
	}
}

// runPage runs the commands of all ```console blocks of a page in order. A line that begins with "$ " is a
// command, and the lines after it are its output; "…" stands for any text. A block that begins with a language
// and a file name, such as ```yaml cut.yaml, is saved under that name.
func (s *shell) runPage(name string) {
	t := s.t
	page := fence.ReplaceAllStringFunc(read(t, name), func(block string) string {
		parts := fence.FindStringSubmatch(block)
		language, file, body := parts[1], parts[2], parts[3]
		switch {
		case name == "README.md" && isClusterByHand(body): // TestReadme_ClusterByHand pastes it whole
		case language == "console":
			return "```console\n" + s.runBlock(body) + "```"
		case file != "":
			s.save(file, body)
		}
		return block
	})
	if running := s.run("jobs -r"); running != "" {
		t.Errorf("%s leaves processes running:\n%s", name, running)
	}
	if *update {
		if err := os.WriteFile(filepath.Join(project, name), []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// runBlock runs the commands of a block and returns the block with the output that they have now.
func (s *shell) runBlock(body string) string {
	s.t.Helper()
	var now strings.Builder
	for _, part := range strings.Split("\n"+body, "\n$ ")[1:] {
		command, want, _ := strings.Cut(strings.TrimSuffix(part, "\n"), "\n")
		started := time.Now()
		got := s.runUntil(command, want)
		s.t.Logf("%6.2fs  %s\n%s", time.Since(started).Seconds(), command, got)
		switch equal := same(command, want, got); {
		case !*update && !equal:
			// The output comes last, because CI keeps only the end of the log.
			s.t.Fatalf("The page shows:\n%s\n\nThe command printed:\n$ %s\n%s", want, command, got)
		case *update && !(equal && strings.Contains(want, "…")):
			want = got
		}
		now.WriteString("$ " + command + "\n")
		if want != "" {
			now.WriteString(want + "\n")
		}
	}
	return now.String()
}

// runUntil runs a command once, or, if it changes nothing or its verdict is unknown, until it prints what the page shows.
func (s *shell) runUntil(command, want string) string {
	s.t.Helper()
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	patience := time.Minute
	if *update && want == "?" {
		patience = 3 * time.Second // take what it prints by then
	}
	// A follower rejects a write without effect, but it may not know the new leader yet.
	repeatable := readOnly.MatchString(command) || strings.HasPrefix(want, `{"error":"not_leader"`)
	unknown := regexp.MustCompile(`(?m)^unknown |^failover +unknown +measured |too busy`) // a busy host or chance causes that
	got := s.run(command)
	// The time counts from here, because on a busy host the first try alone can take it all.
	deadline := time.Now().Add(patience)
	for !same(command, want, got) && (repeatable || unknown.MatchString(got)) && time.Now().Before(deadline) {
		if !repeatable {
			cmdtest.RepeatOnBusyHost(s.t, command)
		}
		<-ticker.C
		got = s.run(command)
	}
	if again := regexp.MustCompile(unknownFirstTry); again.MatchString(got) && !again.MatchString(want) {
		cmdtest.RepeatOnBusyHost(s.t, "the first try of "+command)
	}
	return got
}

// same reports whether a command printed what the page shows, apart from what varies.
func same(command, page, got string) bool {
	if live.MatchString(command) {
		if want := tally.FindString(page); want != "" && want != tally.FindString(got) {
			return false
		}
		page, got = outline(page), outline(got)
	}
	// A line that has only "…" can stand for no line, too.
	pattern := strings.NewReplacer("\n…\n", "\n(?s:.*\n)?", "…", "(?s:.*)").Replace(regexp.QuoteMeta(steady(page)))
	return regexp.MustCompile("^" + pattern + "$").MatchString(steady(got))
}

func steady(text string) string {
	for _, v := range varying {
		text = regexp.MustCompile(v.pattern).ReplaceAllString(text, v.replacement)
	}
	return text
}

// outline keeps what all runs of a scenario have in common: the verdict, the failed checks and the headline, without their numbers.
func outline(text string) string {
	for _, v := range []struct{ pattern, replacement string }{
		{`(?m)^ {8}.*\n`, ""},               // evidence
		{`(?m)^(pass .* seed \d+).*`, "$1"}, // counts of operations
		{`#[A-Z2-7]{26}`, "#token"},
		{`(?m)^nodes in images cannot change their user.*\n`, ""}, // the tests' image does not change it
		{`\d+(\.\d+)?( ?(ms|s)\b)?`, "0"},
		{`0 (run|distinct failure)s`, "0 $1"},
		{` +`, " "},
	} {
		text = regexp.MustCompile(v.pattern).ReplaceAllString(text, v.replacement)
	}
	return text
}

func TestSame(t *testing.T) {
	const page = "fail    a.yaml   3.2s  seed 39   durability\n      n1 lost 34 writes.\n        +0.037s put(a)\n…"
	for got, want := range map[string]bool{
		"fail    a.yaml  13.0s  seed 7    durability\n      n2 lost 5 writes.\n        +1.2s cas(b)\nreport": true,
		"unknown a.yaml   3.2s  seed 39   durability\n      n1 lost 34 writes.\nreport":                      false,
		"fail    a.yaml   3.2s  seed 39   node-exit\n      n1 lost 34 writes.\nreport":                       false,
		"fail    a.yaml   3.2s  seed 39   durability\n      n1 exited.\nreport":                              false,
	} {
		if same("harness test redis a.yaml", page, got) != want {
			t.Errorf("want %v for:\n%s", want, got)
		}
	}
}

func TestSame_CountsVerdicts(t *testing.T) {
	const page = "…\n1 passed, 1 failed, 0 unknown in 5.0s; runs/1/index.html"
	for got, want := range map[string]bool{
		"1 passed, 1 failed, 0 unknown": true,
		"0 passed, 2 failed, 0 unknown": false,
		"0 passed, 1 failed, 1 unknown": false,
	} {
		if same("harness test redis a b", page, "run   a\n"+got+" in 17.2s; runs/2/index.html") != want {
			t.Errorf("want %v for %s", want, got)
		}
	}
}
