//go:build linux && amd64

package clock

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/internal/instrument/tracer"
)

func TestSignal_ThatAnotherThreadTakesGivesNoStrangeError(t *testing.T) {
	if errno := launch(t, Config{}, compile(t, "signals")+" compete").next(); errno != 0 {
		t.Errorf("sigtimedwait failed with %d", errno)
	}
}

func TestTracing_IsReportedWhereItShows(t *testing.T) {
	program := compile(t, "signals")
	for want, names := range map[string]string{"cut short": "write writev send sendmsg recv recvmsg", "ptrace": "ptrace"} {
		for name := range strings.FieldsSeq(names) {
			n := launch(t, Config{}, "read go; "+program+" "+name)
			reported := make(chan tracer.Difference, 8)
			n.tracer.OnDifference(func(d tracer.Difference) { reported <- d })
			fmt.Fprintln(n.in)
			n.next()
			select {
			case d := <-reported:
				if !strings.Contains(d.What, want) || d.Slight {
					t.Errorf("%s: %+v", name, d)
				}
			case <-time.After(time.Minute):
				t.Fatalf("%s: no report", name)
			}
		}
	}
}
