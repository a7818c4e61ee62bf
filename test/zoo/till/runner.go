package main

import (
	"errors"
	"fmt"
	"html"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"
)

// startTime stands for the start of a real runner. It keeps a suite that loops from using a whole core.
const startTime = 100 * time.Millisecond

// test gets a new identifier in each run.
type test func(id string) error

// runSuite runs all tests of a suite in their order, or that of the variable ONLY, and leaves JUnit XML.
func runSuite(name string) error {
	tests, exists := suites()[name]
	if !exists {
		return fmt.Errorf("there is no suite %q", name)
	}
	time.Sleep(startTime)
	var failures error
	report := "<testsuite>"
	for n, run := range tests {
		if only := os.Getenv("ONLY"); only != "" && only != fmt.Sprintf("test_%c", 'a'+n) {
			continue
		}
		began := time.Now()
		err := run(newID())
		report += fmt.Sprintf(`<testcase name="test_%c" time="%.3f">`, 'a'+n, time.Since(began).Seconds())
		switch {
		case errors.Is(err, errSkipped):
			report += "<skipped/>"
		case errors.As(err, new(retriedError)):
			report += `<flakyFailure message="` + html.EscapeString(err.Error()) + `"/>`
		case err != nil:
			report += `<failure message="` + html.EscapeString(err.Error()) + `"/>`
			failures = errors.Join(failures, err)
		}
		report += "</testcase>"
	}
	return errors.Join(failures, os.WriteFile(workFile("junit.xml"), []byte(report+"</testsuite>"), 0o644))
}

func newID() string {
	return fmt.Sprintf("%08x-0000-4000-8000-%012x", rand.Uint32(), rand.Int64N(1<<48))
}

var errSkipped = errors.New("skipped")

// retriedError is the failure of a test that has then passed.
type retriedError struct{ error }

// withRetry runs a test again if it fails.
func withRetry(run test) test {
	return func(id string) error {
		err := run(id)
		if err != nil && run(newID()) == nil {
			return retriedError{err}
		}
		return err
	}
}

func workFile(name string) string { return filepath.Join(os.Getenv("WHITEWATER_WORK"), name) }

// steps returns a test that ends with its first error.
func steps(all ...test) test {
	return func(id string) error {
		for _, step := range all {
			err := step(id)
			if err != nil {
				return err
			}
		}
		return nil
	}
}

// withTimeLimit gives a test up, and leaves its request open. The message has two numbers, and no word about time.
func withTimeLimit(run test) test {
	return func(id string) error {
		ended := make(chan error, 1)
		go func() { ended <- run(id) }()
		select {
		case err := <-ended:
			return err
		case <-time.After(testLimit):
			return errors.New("stopped at step 1 of 2")
		}
	}
}

// flaky runs another test in every fourth run on a system.
func flaky(usual, other test) test {
	return func(id string) error {
		runs, _ := os.ReadFile(workFile("runs")) // the first run has no file
		runs = append(runs, '.')
		err := os.WriteFile(workFile("runs"), runs, 0o644)
		if err != nil {
			return err
		}
		if len(runs)%4 == 0 {
			return other(id)
		}
		return usual(id)
	}
}
