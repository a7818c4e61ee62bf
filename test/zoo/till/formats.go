package main

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"testing"
	"time"
)

// reportCheck runs one of [lastingChecks], and reports its result in one of [formats].
func reportCheck(format, name string) error {
	report := formats()[format]
	check := lastingChecks()[name]
	if report == nil || check == nil {
		return fmt.Errorf("there is no format %q, or no check %q", format, name)
	}
	time.Sleep(startTime)
	return report(check(lastingID))
}

// formats returns the ways in which a runner reports a result. A nil result is a pass.
func formats() map[string]func(result error) error {
	const latin1 = `<?xml version="1.0" encoding="ISO-8859-1"?>`
	return map[string]func(error) error{
		"latin-1":    asJUnit(latin1+"<testsuite><testcase name=\"test_caf\xe9\">%s</testcase></testsuite>", "%s"),
		"colours":    asJUnit(`<testsuite><testcase name="test_a">%s</testcase></testsuite>`, "\x1b[31mError:\x1b[0m %s"),
		"cut-short":  asJUnit(`<testsuite><testcase name="test_a">%s</testc`, "%s"),
		"go-parent":  asGoTest(failBesideSubtest),
		"go-panic":   asGoTest(panicInBackground),
		"go-timeout": asGoTest(waitForever),
	}
}

// asJUnit takes the layouts of the file and of a failure's message.
func asJUnit(file, message string) func(error) error {
	return func(result error) error {
		var failure string
		if result != nil {
			failure = `<failure message="` + html.EscapeString(fmt.Sprintf(message, result)) + `"/>`
		}
		return os.WriteFile(workFile("junit.xml"), fmt.Appendf(nil, file, failure), 0o644)
	}
}

// asGoTest lets Go's own runner print the result, after a test that passes. That runner ends the process.
func asGoTest(react func(*testing.T, error)) func(error) error {
	return func(result error) error {
		tests := []testing.InternalTest{
			{Name: "TestOther", F: func(*testing.T) {}},
			{Name: "TestKept", F: func(t *testing.T) { react(t, result) }},
		}
		os.Args = []string{os.Args[0], "-test.v", "-test.timeout", testLimit.String()}
		testing.Main(regexp.MatchString, tests, nil, nil)
		return nil
	}
}

func failBesideSubtest(t *testing.T, result error) {
	t.Run("outdated", func(t *testing.T) { t.Error("this fails on every system") })
	if result != nil {
		t.Error(result)
	}
}

// panicInBackground fails the package, but no test.
func panicInBackground(_ *testing.T, result error) {
	if result != nil {
		go func() { panic(result) }()
		select {}
	}
}

func waitForever(_ *testing.T, result error) {
	if result != nil {
		select {}
	}
}
