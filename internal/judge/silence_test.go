package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func TestSilent(t *testing.T) {
	sample := func(accepted float64) observe.Sample {
		return observe.Sample{Series: map[string]float64{
			connectionSeries + `{link="n1->n2",result="accepted"}`: accepted, connectionSeries + `{link="n1->n2",result="refused"}`: 0, "chaosproxy_links": 6,
		}}
	}
	for _, tc := range []struct {
		name    string
		samples []observe.Sample
		want    bool
	}{
		{"no samples", nil, false},
		{"no connections", []observe.Sample{sample(0), {Err: "timeout"}}, true},
		{"a connection", []observe.Sample{sample(0), sample(1)}, false},
		{"a node calls itself", []observe.Sample{{Series: map[string]float64{connectionSeries + `{link="n1->n1 bus",result="accepted"}`: 1}}}, true},
	} {
		if got := silent(tc.samples); got != tc.want {
			t.Errorf("%s: %v, want %v", tc.name, got, tc.want)
		}
	}
}

func TestWithoutHits_OnlyOnLinks(t *testing.T) {
	r := &faultReach{}
	faults := r.withoutHits([]check.Fault{
		{Name: "cut", Links: [][2]string{{"n1", "n2"}}, MinEffect: map[string]float64{stage.EffectHits: 1, stage.EffectLeaders: 1}},
		{Name: "disk", Nodes: []string{"n1"}, MinEffect: map[string]float64{stage.EffectHits: 1}},
	})
	if len(faults[0].MinEffect) != 1 || len(faults[1].MinEffect) != 1 || len(r.flaws) != 1 || r.flaws[0].Verdict != check.NotObserved {
		t.Errorf("faults %v, findings %v", faults, r.flaws)
	}
}

func TestJudgeSilence_OnlyRelayedNodesMayBeSilent(t *testing.T) {
	for name, want := range map[string]check.Verdict{"maelstrom": check.NotObserved, "http": check.Unknown} {
		r := &faultReach{facts: &facts{system: &system.System{}}, format: runfolder.Format}
		r.system.Client.Driver = name
		r.judgeSilence([]check.Fault{{Name: "cut", Links: [][2]string{{"n1", "n2"}}, MinEffect: map[string]float64{stage.EffectHits: 1}}})
		if len(r.flaws) != 1 || r.flaws[0].Verdict != want {
			t.Errorf("%s: findings %v, want one that is %s", name, r.flaws, want)
		}
	}
}
