package judge

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

func TestEvidence_AsksOnlyForKeysThatASystemCanHave(t *testing.T) {
	for _, c := range []struct {
		name      string
		system    system.System
		lacks     []string
		elections bool // election-safety is listed
	}{
		{"unmodified", system.System{}, nil, false},
		{"with protocol", system.System{Protocol: "msgpack-rpc"}, []string{"applied", "heartbeat"}, true},
		{"with applied", system.System{Applied: "applied.jsonl"}, nil, true},
	} {
		r := evidenceReader{facts: &facts{system: &c.system, plan: &plan.Plan{CheckHeartbeats: true}}}
		e := &check.Run{Missing: r.missingEvidence(), Irrelevant: r.irrelevantEvidence()}
		var lacks []string
		elections := false
		for _, listed := range raft.With() {
			if e.Irrelevant&listed.From == 0 {
				elections = elections || listed.Name == "election-safety"
				if e.Missing&listed.From != 0 {
					lacks = append(lacks, listed.Judge(t.Context(), e).Lacks)
				}
			}
		}
		slices.Sort(lacks)
		if lacks = slices.Compact(lacks); !slices.Equal(lacks, c.lacks) || elections != c.elections {
			t.Errorf("%s: lacks %v, want %v; election-safety is listed: %t", c.name, lacks, c.lacks, elections)
		}
	}
}

func TestEvidence_IdleRunKeepsTheEventLog(t *testing.T) {
	known := &facts{system: &system.System{}, plan: &plan.Plan{}}
	known.system.Events.File = "events.jsonl"
	known.plan.Load.Off = true
	r := evidenceReader{facts: known}
	if missing := r.missingEvidence(); missing != check.Clients {
		t.Errorf("missing evidence is %05b, want only the clients", missing)
	}
}
