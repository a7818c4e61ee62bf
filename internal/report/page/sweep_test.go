package page

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/sweep"
)

// TestWriteSweep: each combination is a point at the right place, and a run that did not take place interrupts its line.
func TestWriteSweep(t *testing.T) {
	point := func(interval, timeout string, elections int) sweep.Point {
		return sweep.Point{
			Scenario: "steady", Values: []string{interval, timeout}, Verdict: check.Pass, Link: "steady-1/report.html",
			Measured: &sweep.Measured{Elections: elections, Leaderless: time.Duration(elections) * time.Second},
		}
	}
	s := Sweep{
		Command:  "harness run steady",
		Settings: []sweep.Setting{{Flag: "interval", Values: []string{"50ms", "80ms", "120ms"}}, {Flag: "timeout", Values: []string{"300ms", "600ms"}}},
		Points: []sweep.Point{
			point("50ms", "300ms", 4), point("50ms", "600ms", 0),
			{Scenario: "steady", Values: []string{"80ms", "300ms"}, Verdict: check.Unknown, Summary: "<not run>"},
			point("80ms", "600ms", 2), point("120ms", "300ms", 3), point("120ms", "600ms", 1),
		},
	}
	var b bytes.Buffer
	if err := WriteSweep(&b, s); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"interval, timeout compared", `<li class="colour2">timeout 600ms</li>`,
		`<path d="M100.8 12.0M280.2 49.0"/>`,                          // 4 elections, no run, 3 elections
		`<path d="M100.8 160.0L190.5 86.0L280.2 123.0"/>`,             // 0, 2 and 1
		"<title>50ms, 300ms: 4</title>", `y="86" dy="4">1.0 s</text>`, // latencies are all 0
		"<title>120ms, 300ms: 3.0 s</title>", `<a href="steady-1/report.html">pass</a>`, "&lt;not run&gt;",
	} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("the page does not contain %s", want)
		}
	}
	if t.Failed() {
		t.Log(b.String()[strings.Index(b.String(), "<main>"):])
	}
}
