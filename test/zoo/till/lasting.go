package main

import (
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"
)

// runGoTest lets Go's own runner print the result of [keepsJob], beside a test that passes and a subtest that always fails.
// That runner ends the process.
func runGoTest() error {
	time.Sleep(startTime)
	err := keepsJob("first")
	kept := func(t *testing.T) {
		t.Run("outdated", func(t *testing.T) { t.Error("this fails on every system") })
		if err != nil {
			t.Error(err)
		}
	}
	os.Args = []string{os.Args[0], "-test.v"}
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: "TestOther", F: func(*testing.T) {}}, {Name: "TestKept", F: kept}}, nil, nil)
	return nil
}

// keepsJob starts a job in its first run on a system, and reads its state in each run. A kill of the service loses that.
func keepsJob(id string) error {
	shop := peer{"http://localhost:8080", clientTimeout}
	return steps(once(steps(shop.post("/patient-jobs"), shop.awaitJob)), shop.answers("/jobs/", "finished"))(id)
}

// once leaves a step out after it has succeeded on a system.
func once(step test) test {
	markDone := func(string) error { return os.WriteFile(workFile("done"), nil, 0o644) }
	return func(id string) error {
		_, err := os.Stat(workFile("done"))
		if os.IsNotExist(err) {
			return steps(step, markDone)(id)
		}
		return err
	}
}

func (p peer) answers(route, want string) test {
	return func(id string) error {
		got, err := p.call("GET", route+id, "")
		if err == nil && got != want {
			return fmt.Errorf("got %s, want %s", got, want)
		}
		return err
	}
}
