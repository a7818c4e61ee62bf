package fault

import (
	"testing"

	"whitewater/internal/plan/stage"
)

func TestHow(t *testing.T) {
	for want, f := range map[string]stage.Disturbing{
		"a delay of 50 ms ± 10 ms":       &Toxic{Type: "latency", Attributes: map[string]float64{"latency": 50, "jitter": 10}},
		"a delay that grew to 900 ms":    &Toxic{Type: "latency", Attributes: map[string]float64{"latency": 900}, Grow: 1},
		"a packet loss of 7%":            &Toxic{Type: "packet_loss", Attributes: map[string]float64{"loss_rate": 0.07}},
		"the toxic bandwidth (rate 100)": &Toxic{Type: "bandwidth", Attributes: map[string]float64{"rate": 100}},
		"the preset lossy":               new(Preset("lossy")),

		"a trigger on Raft.Vote requests (action: partition)": &Trigger{When: When{Method: "Raft.Vote"}, Reactions: []Reaction{{Action: &Partition{}}}},
	} {
		if got := f.How(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
