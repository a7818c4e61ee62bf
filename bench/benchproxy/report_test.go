package main

import (
	"strings"
	"testing"
	"time"
)

// TestReport: ratios compare the values of one turn, so that a machine that is slow at times does not change them.
func TestReport(t *testing.T) {
	r := results{roundTrip: {}, throughput: {}, callsPerSecond: {}, cpuPerGB: {chaosproxy: {0.4, 0.9, 0.1}}, memoryPerIdle: {chaosproxy: {20}}}
	for _, speed := range []float64{1, 10, 4} {
		for i, name := range []string{direct, plainCopy, chaosproxy, toxiproxyToxic, chaosproxyToxic, chaosproxyRPC} {
			slower := float64(i + 1)
			r[roundTrip][name] = append(r[roundTrip][name], 20*slower/speed)
			r[throughput][name] = append(r[throughput][name], 8*speed/slower)
			r[callsPerSecond][name] = append(r[callsPerSecond][name], 8*speed/slower)
		}
	}
	text := report(r, 3, time.Minute)
	for _, want := range []string{
		"| throughput at least 0.95 of io.Copy's | 0.67 | no |",
		"| added round trip at most 1.1 of io.Copy's | 2.00 | no |",
		"| at most 0.5 CPU s per GB | 0.40 | yes |",
		"| at most 16 KiB per idle connection | 20.00 | no |",
		"| with a latency toxic at least twice Toxiproxy's throughput | 0.80 | no |",
		"| message mode at least 0.85 of io.Copy's calls | 0.33 | no |",
		"| message mode at most one allocation per frame | NaN | no |",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
}
