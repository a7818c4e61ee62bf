package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// outcome is how a test ended, in the words of go test -json.
type outcome string

const (
	passed  outcome = "pass"
	failed  outcome = "fail"
	skipped outcome = "skip"
)

// testID names a test. Without a name it stands for the package, which can fail outside its tests.
type testID struct{ pkg, name string }

// parent returns the test that has this one as a subtest, or else the package.
func (id testID) parent() testID {
	return testID{id.pkg, id.name[:max(0, strings.LastIndex(id.name, "/"))]}
}

type result struct {
	outcome outcome
	reason  string // of a skip
}

// tally collects the results of the suites.
type tally struct {
	mu      sync.Mutex // for calls that run side by side
	out     io.Writer
	results map[testID]result
	errors  []string // of the go command; they are shown if no test has failed
	refused []string // failures besides those of tests
	busy    busyCount

	passedPackages map[string]bool
	needsNoPass    bool // the packages were chosen by a change, so they may have no quick test
}

func newTally(out io.Writer) *tally {
	return &tally{out: out, results: map[testID]result{}, passedPackages: map[string]bool{}}
}

func (t *tally) print(lines ...string) {
	fmt.Fprint(t.out, strings.Join(lines, ""))
}

// record keeps a test's result. Two suites can have the same test: a failure then counts before a pass, and a pass before a skip.
func (t *tally) record(id testID, r result) {
	order := []outcome{skipped, passed, failed}
	if slices.Index(order, r.outcome) > slices.Index(order, t.results[id].outcome) {
		t.results[id] = r
	}
}

func (t *tally) broken(why string) {
	t.errors = append(t.errors, why)
}

func (t *tally) fail(why string) { t.refused = append(t.refused, why) }

func (t *tally) blameHost(count busyCount) {
	t.busy.repeats += count.repeats
	t.busy.excuses += count.excuses
}

// counted returns the results without those that only repeat what subtests say. So a test whose subtests all skip is no pass.
func (t *tally) counted() map[testID]result {
	counted := maps.Clone(t.results)
	for id, r := range t.results {
		for above := id; above.name != ""; {
			above = above.parent()
			if counted[above].outcome != failed || r.outcome == failed {
				delete(counted, above)
			}
		}
	}
	return counted
}

// summarize prints the last lines, and reports whether all went well.
func (t *tally) summarize() bool {
	count, missing, other := map[outcome]int{}, map[string]int{}, map[string]int{}
	var failures []string
	needs := regexp.MustCompile(`^needs (\w[^:]*)(?::|$)|^exec: "(?:[^"]*/)?([^"]+)": `)
	for id, r := range t.counted() {
		count[r.outcome]++
		switch found := needs.FindStringSubmatch(r.reason); {
		case r.outcome == failed:
			failures = append(failures, strings.TrimSpace(id.pkg+" "+id.name))
		case found != nil:
			missing[found[1]+found[2]]++
		case r.outcome == skipped:
			other[r.reason]++
		}
	}
	t.list("Skipped for another reason than a missing program:", other)
	t.list("Skipped, because this is missing:", missing)
	fmt.Fprintln(t.out)
	if len(failures) == 0 {
		failures = t.errors
	}
	failures = slices.Concat(failures, t.refused)
	slices.Sort(failures)
	if t.busy != (busyCount{}) {
		fmt.Fprintf(t.out, "a busy host was blamed for %d repeats and %d missing results\n", t.busy.repeats, t.busy.excuses)
	}
	for _, failure := range failures {
		fmt.Fprintln(t.out, "FAIL", failure)
	}
	fmt.Fprintf(t.out, "tests: %d passed, %d failed, %d skipped\n", count[passed], len(failures), count[skipped])
	return len(failures) == 0 && (count[passed] > 0 || t.needsNoPass)
}

// list prints counts under a title, the largest first.
func (t *tally) list(title string, counts map[string]int) {
	if len(counts) == 0 {
		return
	}
	fmt.Fprintf(t.out, "\n%s\n", title)
	largestFirst := func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(counts), largestFirst) {
		fmt.Fprintf(t.out, "%5d  %.120s\n", counts[name], name)
	}
}
