package sim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// liveness records elections and votes after a majority was healed. If the cluster then makes no progress, it explains why.
type liveness struct {
	r     *run
	core  []*server
	began time.Duration
	open  bool

	campaigns  map[protocol.NodeID]int
	ledBefore  map[protocol.NodeID]bool // whether the node was a leader when recording began
	led        map[protocol.NodeID]int
	deposed    map[pair]int // a leader stepped down because a candidate had a higher term
	quorumLost map[protocol.NodeID]int
	refused    map[refusal]int
	put        map[delay]int // a message restarted a node's election timer
}

type pair struct{ node, by protocol.NodeID }

type delay struct {
	pair
	message string
}

type refusal struct {
	pair
	why protocol.VoteDecision
}

func (l *liveness) begin(core []*server) {
	*l = liveness{
		r: l.r, core: core, began: l.r.now, open: true,
		campaigns: map[protocol.NodeID]int{}, ledBefore: map[protocol.NodeID]bool{}, led: map[protocol.NodeID]int{}, deposed: map[pair]int{},
		quorumLost: map[protocol.NodeID]int{}, refused: map[refusal]int{}, put: map[delay]int{},
	}
	for _, s := range l.r.servers {
		l.ledBefore[s.id] = s.up && s.Role() == protocol.Leader
	}
}

// observe records one event of a node.
func (l *liveness) observe(s *server, e protocol.Event) {
	if e, ok := e.(protocol.ElectionStarted); ok && !e.PreVote {
		l.r.oracle.candidates[s.Term()] = s.id
	}
	if !l.open {
		return
	}
	switch e := e.(type) {
	case protocol.ElectionStarted:
		l.campaigns[s.id]++
	case protocol.RoleChanged:
		switch {
		case e.To == protocol.Leader:
			l.led[s.id]++
		case e.From == protocol.Leader && e.Trigger == protocol.HigherTerm:
			l.deposed[pair{s.id, l.r.oracle.candidates[e.Term]}]++
		case e.Trigger == protocol.QuorumLost:
			l.quorumLost[s.id]++
		}
	case protocol.VoteDecided:
		if e.Decision != protocol.Granted {
			l.refused[refusal{pair{s.id, e.Candidate}, e.Decision}]++
		}
	}
}

// timerRestarted records that a message restarted a node's election timer.
func (l *liveness) timerRestarted(s *server, m protocol.Message) {
	if l.open && s.up && s.Role() != protocol.Leader {
		name, _, _ := strings.Cut(Delivery{Message: m}.String(), " ")
		l.put[delay{pair{s.id, m.From}, name}]++
	}
}

// changes counts how often a healed node stopped leading. Leaders outside the healed majority do not count, because they may have to
// step down.
func (l *liveness) changes() int {
	total := 0
	for at, count := range l.deposed {
		if l.r.network.core[at.node] {
			total += count
		}
	}
	for node, count := range l.quorumLost {
		if l.r.network.core[node] {
			total += count
		}
	}
	return total
}

// explain describes why no leader emerged or stayed.
func (l *liveness) explain() string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("in the %v since these nodes were healed:", l.r.now-l.began)
	for _, s := range l.r.servers {
		for _, at := range sorted(l.deposed) {
			if at.node == s.id {
				line("- %s stepped down %s, because %s had started an election in a higher term", s.id, times(l.deposed[at]), at.by)
			}
		}
		if count := l.quorumLost[s.id]; count > 0 {
			line("- %s stepped down %s, because no majority replied to it", s.id, times(count))
		}
	}
	for _, s := range l.r.servers {
		if count := l.campaigns[s.id]; count > 0 {
			line("- %s asked for votes %s and %s%s%s", s.id, times(count), wins(l.led[s.id]), l.refusals(s.id), l.missedLeader(s))
		}
	}
	for _, at := range sorted(l.put) {
		if !l.ledBefore[at.by] && l.led[at.by] == 0 {
			line("- %s restarted its election timer %s because of a %s from %s, which did not lead", at.node, times(l.put[at]), at.message, at.by)
		}
	}
	if len(l.campaigns) == 0 {
		line("- no node started an election")
	}
	line("state of the nodes:")
	line("%s", l.r.standings())
	return b.String()
}

func wins(n int) string {
	if n == 0 {
		return "never won"
	}
	return "won " + times(n)
}

func times(n int) string {
	switch n {
	case 1:
		return "once"
	}
	return fmt.Sprintf("%d times", n)
}

// refusals says which nodes refused a candidate their vote, and why.
func (l *liveness) refusals(candidate protocol.NodeID) string {
	var parts []string
	for _, at := range sorted(l.refused) {
		if at.by == candidate {
			parts = append(parts, fmt.Sprintf("%s refused %s (%s)", at.node, times(l.refused[at]), at.why))
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return "; " + strings.Join(parts, ", ")
}

// missedLeader names a leader whose messages do not reach the candidate s. It also names a node that s can reach, and that can therefore
// pass the candidate's higher term on to the leader.
func (l *liveness) missedLeader(s *server) string {
	cut := func(from, to protocol.NodeID) bool { return l.r.network.cut[[2]protocol.NodeID{from, to}] > 0 }
	for _, leader := range l.core {
		if l.led[leader.id] == 0 && leader != l.r.leader() || !cut(leader.id, s.id) {
			continue
		}
		for _, other := range l.core {
			if other != leader && other != s && !cut(s.id, other.id) {
				return fmt.Sprintf("; it receives nothing from %s, because the link from %s is cut, but its own requests reach %s", leader.id, leader.id, other.id)
			}
		}
	}
	return ""
}

// sorted returns a map's keys in a fixed order.
func sorted[K comparable](m map[K]int) []K {
	return slices.SortedFunc(maps.Keys(m), func(a, b K) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
}
