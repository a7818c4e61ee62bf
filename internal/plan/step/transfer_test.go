package step

import (
	"errors"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
)

// isWrong and isStall distinguish the two types of failure of a transfer. A busy machine can cause only the second.
func isWrong(err error) bool { _, ok := errors.AsType[*stage.Violation](err); return ok }
func isStall(err error) bool { s, ok := errors.AsType[*stage.Late](err); return ok && s.MustHappen }

func TestTransfer_Answer(t *testing.T) {
	for _, c := range []struct {
		name, to, leader, term string
		kind                   func(error) bool // nil: accepted
	}{
		{"the one named leads", "n2", "n2", "5", nil},
		{"any leads", "", "n3", "5", nil},
		{"another than the one named", "n2", "n3", "5", isStall},
		{"the old one again", "", "n1", "6", isStall},
		{"in the same term", "n2", "n2", "4", isWrong},
	} {
		tr := requestedTransfer{from: "n1", to: c.to, term: 4}
		err := tr.checkResponse(map[string]string{"leader": c.leader, "term": c.term})
		if (c.kind == nil) != (err == nil) || c.kind != nil && !c.kind(err) || err == nil && tr.to != c.leader {
			t.Errorf("%s: %s leads, %v", c.name, tr.to, err)
		}
	}
}

func TestTransfer_OneElectionOnTheLeadersWord(t *testing.T) {
	for _, c := range []struct {
		name      string
		elections []cluster.Election
		preVote   bool
		ok        bool
	}{
		{"one", []cluster.Election{{Node: "n2", Term: 5}}, true, true},
		{"two", []cluster.Election{{Node: "n2", Term: 5}, {Node: "n2", Term: 6}}, true, false},
		{"of another", []cluster.Election{{Node: "n3", Term: 5}}, true, false},
		{"a term later", []cluster.Election{{Node: "n2", Term: 6}}, true, false},
		{"after an election timeout", []cluster.Election{{Node: "n2", Term: 5, PreVote: true}}, true, false},
	} {
		tr := requestedTransfer{from: "n1", to: "n2", term: 4, preVote: c.preVote}
		if err := tr.checkElections(c.elections); (err == nil) != c.ok || err != nil && !isStall(err) {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}
