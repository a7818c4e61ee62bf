package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// event is a line of go test -json: go doc test2json.
type event struct {
	Action, Package, Test, Output string
}

// read records the results of one call of go test, and prints what a reader needs of its output.
func (t *tally) read(events io.Reader) error {
	printed := map[string]map[string][]string{} // the output of running tests, by package and test; the test "" is the package
	for lines := bufio.NewReader(events); ; {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) && len(line) == 0 {
			return nil
		} else if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		var e event
		if json.Unmarshal(line, &e) != nil {
			e = event{Action: "build-output", Output: string(line)}
		}
		if printed[e.Package] == nil {
			printed[e.Package] = map[string][]string{}
		}
		t.handle(e, printed[e.Package])
	}
}

func (t *tally) handle(e event, printed map[string][]string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch action := outcome(e.Action); {
	case e.Action == "build-output":
		t.print(e.Output)
	case e.Action == "output":
		if !strings.HasPrefix(e.Output, "=== ") {
			printed[e.Test] = append(printed[e.Test], e.Output)
		}
	case action != passed && action != failed && action != skipped:
	case e.Test == "":
		t.endPackage(e.Package, action, printed)
	default:
		r := result{outcome: action}
		if action == skipped {
			r.reason = skipReason(printed[e.Test])
		} else if action == failed {
			t.print(printed[e.Test]...)
		}
		t.record(testID{e.Package, e.Test}, r)
		delete(printed, e.Test)
	}
}

// endPackage prints a package's result. After a time-out or a crash, the cause is in the output of the tests that never ended.
func (t *tally) endPackage(name string, o outcome, printed map[string][]string) {
	own := printed[""]
	delete(printed, "")
	switch o {
	case passed:
		t.passedPackages[name] = true
		if len(own) > 0 && !strings.Contains(own[len(own)-1], "[no tests to run]") {
			t.print(own[len(own)-1])
		}
	case failed:
		for _, test := range slices.Sorted(maps.Keys(printed)) {
			t.print(printed[test]...)
		}
		t.print(own...)
		t.record(testID{name, ""}, result{outcome: failed})
	}
	clear(printed)
}

// skipReason returns the first line of the last message that a test logged.
func skipReason(output []string) string {
	logged := regexp.MustCompile(`^\s+[\w.-]+\.go:\d+: (.*)`)
	for _, line := range slices.Backward(output) {
		if found := logged.FindStringSubmatch(line); found != nil {
			return found[1]
		}
	}
	return "no reason given"
}
