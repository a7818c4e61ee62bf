package raft

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// scrapedRun has only samples, in which the counter rises slowly. The first process reports the peak, and the second one reports 3.
func scrapedRun(peak float64) *check.Run {
	samples := NewSamples()
	for i, most := range []float64{5, peak, peak, 3, 3} {
		samples.Add(observe.Sample{Node: "n1", Mono: int64(i+1) * 5 * second, Start: float64(i / 3), Series: map[string]float64{
			heartbeatsSent + `{peer="n2"}`: float64(20 * (i%3 + 1)),
			heartbeatsMax + `{peer="n2"}`:  most,
		}})
	}
	return &check.Run{Missing: check.EventLog | check.Clients, Nodes: []string{"n1"}, Samples: samples.ByNode}
}

func TestHeartbeatRate_TenPassAndElevenFail(t *testing.T) {
	judge := judgeOf(t, "heartbeat-rate")
	if f := judge(t.Context(), scrapedRun(10)); f.Verdict != check.Pass || f.Measured != "at most 10 heartbeats a second (limit 10)" {
		t.Errorf("ten: %+v", f)
	}
	f := judge(t.Context(), scrapedRun(11))
	if f.Verdict != check.Fail || f.When != 10*second || !strings.Contains(f.Summary, "n1 sent 11 heartbeats to n2 within one second") {
		t.Errorf("eleven: %+v", f)
	}
}

func TestHeartbeatRate_NodeWithoutSamplesIsNoPass(t *testing.T) {
	run := scrapedRun(9)
	run.Nodes = append(run.Nodes, "n2")
	if f := judgeOf(t, "heartbeat-rate")(t.Context(), run); f.Verdict != check.Unknown || !strings.Contains(f.Summary, "n2") {
		t.Errorf("%+v", f)
	}
}

func TestHeartbeatRate_ProxyJudgesALab(t *testing.T) {
	for perSecond, want := range map[float64]check.Verdict{10: check.Pass, 20: check.Fail} {
		run := scrapedRun(11)
		for i := range 5 {
			series := map[string]float64{watchedFrames + `{link="n1->n2",watch="heartbeat"}`: perSecond * float64(i)}
			run.Proxy = append(run.Proxy, observe.Sample{Mono: int64(i+1) * second, Series: series})
		}
		f := judgeOf(t, "heartbeat-rate")(t.Context(), run)
		if f.Verdict != want || (want == check.Pass && len(f.Notes) != 1) {
			t.Errorf("%v a second: %+v", perSecond, f)
		}
	}
}

func TestHeartbeatRate_ObservedLabGetsTheProxysAllowance(t *testing.T) {
	for perSecond, want := range map[float64]check.Verdict{10: check.Pass, 20: check.Fail} {
		var samples []observe.Sample
		for i := range 5 {
			seconds := float64(i + 1)
			samples = append(samples, observe.Sample{Node: "n1", Mono: int64(i+1) * second, Series: map[string]float64{
				monotonicSeconds:               seconds,
				heartbeatsSent + `{peer="n2"}`: perSecond*seconds + 1,
				heartbeatsMax + `{peer="n2"}`:  perSecond + 1,
			}})
		}
		run := &check.Run{OnlyMetrics: true, Nodes: []string{"n1"}, Samples: map[string][]observe.Sample{"n1": samples}}
		f := judgeOf(t, "heartbeat-rate")(t.Context(), run)
		if f.Verdict != want || (want == check.Pass && len(f.Notes) != 1) {
			t.Errorf("%v a second: %+v", perSecond, f)
		}
	}
}
