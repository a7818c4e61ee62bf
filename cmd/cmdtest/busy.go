package cmdtest

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
)

// BusyLogVariable names the file that gets a line each time a test blames a busy host. scripts/runtests sets it, counts the lines, and fails
// if there are too many. It is another file in each run, so go test never shows such a test's result from its cache.
const BusyLogVariable = "WHITEWATER_BUSY_LOG"

// The first word of a line in that file.
const (
	BusyRepeat = "repeated" // the test tries again, and still demands the right result
	BusyExcuse = "excused"  // the test does without a result
)

// RepeatOnBusyHost notes that the test has got no verdict from a try, and makes another.
func RepeatOnBusyHost(t testing.TB, why string) {
	t.Helper()
	noteBusyHost(t, BusyRepeat, why)
}

// ExcuseOnBusyHost notes that the test accepts a result that it would reject on an idle host.
func ExcuseOnBusyHost(t testing.TB, why string) {
	t.Helper()
	noteBusyHost(t, BusyExcuse, why)
}

// SkipOnBusyHost notes that the test gives up, and skips it.
func SkipOnBusyHost(t testing.TB, why string) {
	t.Helper()
	ExcuseOnBusyHost(t, why)
	t.Skip("the host was too busy")
}

func noteBusyHost(t testing.TB, kind, why string) {
	t.Helper()
	t.Logf("%s for a busy host: %s", kind, why)
	path := os.Getenv(BusyLogVariable)
	if path == "" {
		return
	}
	log, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		t.Fatal(err)
	}
	firstLine, _, _ := strings.Cut(why, "\n")
	_, err = fmt.Fprintf(log, "%s %s: %s\n", kind, t.Name(), firstLine)
	if err := errors.Join(err, log.Close()); err != nil {
		t.Fatal(err)
	}
}
