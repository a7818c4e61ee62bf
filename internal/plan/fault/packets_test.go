package fault

import (
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

func twoPorts() []cluster.Link {
	return []cluster.Link{{From: "n1", To: "n2"}, {From: "n2", To: "n1"}, {From: "n1", To: "n2", Port: "vote"}, {From: "n2", To: "n1", Port: "vote"}}
}

func TestToxic_WithoutAMeaningForPacketsNeedsTheProxy(t *testing.T) {
	machines := &system.System{Machines: true, Peer: []string{"peer"}}
	if machines.Has((&Toxic{Type: "corrupt"}).Needs()...) || !machines.Has((&Toxic{Type: "slicer"}).Needs()...) {
		t.Error("slicer must run on machines, and corrupt must not")
	}
}

// If only the followers call, all that a leader sends are replies.
func TestEffectOf_CountsLostReplies(t *testing.T) {
	on := network.EffectOf(chaos.Changes{(&Partition{OneWay: "packets"}).change("f", [][]string{{"n1"}, {"n2"}}, nil, 0)}, twoPorts())
	if n := (network.Hits{ByLink: map[string]map[string]float64{"n2->n1": {chaos.ModeBlackHole: 3}}}).Of(on); n != 3 {
		t.Errorf("%v hits, want 3", n)
	}
}

func TestToxic_DirectionFollowsThePackets(t *testing.T) {
	for direction, want := range map[string]string{"in": "n1->n2 downstream;n2->n1 upstream;", "out": "n1->n2 upstream;n2->n1 downstream;"} {
		toxic, got := parsed[*Toxic](t, "toxic: {of: n1, type: latency, direction: "+direction+"}"), ""
		for _, l := range twoPorts()[:2] {
			for _, w := range toxic.waysOf(l.Name()) {
				if toxic.hasDirection(l, w, []string{"n1"}) {
					got += w.Link + " " + w.Stream + ";"
				}
			}
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", direction, got, want)
		}
	}
}
