package console

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

// judge sets the headline, the tone and the problems. Nodes that were removed from the cluster and do not run are left out.
func (s *State) judge() {
	voters := s.voters()
	need := len(voters)/2 + 1
	for i := range s.Nodes {
		s.Nodes[i].Member = slices.Contains(voters, s.Nodes[i].ID)
	}
	s.Nodes = slices.DeleteFunc(s.Nodes, func(n Node) bool { return n.Role == Down && !n.Member }) // it was removed
	leader := s.leader(voters, need)
	s.Problems = slices.Concat(s.nodeProblems(), s.linkProblems(), s.strays(leader))
	var working []string
	for _, id := range voters {
		if n := s.node(id); n != nil && n.answers() {
			working = append(working, id)
		}
	}
	switch {
	case leader != "" && len(s.Problems) == 0 && len(voters) == 1:
		s.Tone, s.Headline = Good, leader+" leads, and is the only voter."
	case leader != "" && len(s.Problems) == 0:
		s.Tone, s.Headline = Good, fmt.Sprintf("%s leads, and all %d nodes work.", leader, len(voters))
	case leader != "":
		s.Tone, s.Headline = Degraded, fmt.Sprintf("%s, but %s leads and clients can write.", firstClause(s.Problems[0].Text), leader)
	case len(working) < need:
		s.Tone, s.Headline = Bad, fmt.Sprintf("Clients cannot write: %d of %s must work, and %s.", need, plural.Count(len(voters), "node"), only(working))
	case !s.canElect(working, need):
		s.Tone, s.Headline = Bad, "Clients cannot write: no node reaches a majority, so none can lead."
	case s.claimant() != "":
		s.Tone, s.Headline = Bad, fmt.Sprintf("Clients cannot write: no majority follows %s, the leader.", s.claimant())
	default:
		s.Tone, s.Headline = Bad, "Clients cannot write: there is no leader. The nodes are electing one."
	}
}

func only(working []string) string {
	switch len(working) {
	case 0:
		return "none does"
	case 1:
		return "only " + working[0] + " does"
	}
	return "only " + list(working) + " do"
}

// voters returns the members according to the node with the highest commit index, or all nodes if none has reported members.
func (s *State) voters() []string {
	var best Node
	for _, n := range s.Nodes {
		if len(n.Members) > 0 && (best.ID == "" || n.Commit > best.Commit) {
			best = n
		}
	}
	if best.ID != "" {
		return best.Members
	}
	var all []string
	for _, n := range s.Nodes {
		all = append(all, n.ID)
	}
	return all
}

// leader returns the working leader, or "". A majority must follow that node in its term and be connected to it in both directions.
func (s *State) leader(voters []string, need int) string {
	for _, l := range s.Nodes {
		followers := 0
		for _, id := range voters {
			if n := s.node(id); n != nil && n.answers() && n.Leader == l.ID && n.Term == l.Term && !s.cut(l.ID, id) && !s.cut(id, l.ID) {
				followers++
			}
		}
		if l.Role == Leader && followers >= need {
			return l.ID
		}
	}
	return ""
}

// claimant returns the node that leads in the highest term, whether or not others follow it. "": none.
func (s *State) claimant() string {
	var best Node
	for _, n := range s.Nodes {
		if n.Role == Leader && n.Term >= best.Term {
			best = n
		}
	}
	return best.ID
}

// canElect reports whether a working node reaches a majority in both directions.
func (s *State) canElect(working []string, need int) bool {
	return slices.ContainsFunc(working, func(a string) bool {
		reached := 0
		for _, b := range working {
			if a == b || !s.cut(a, b) && !s.cut(b, a) {
				reached++
			}
		}
		return reached >= need
	})
}

// firstClause returns what comes before the first colon or full stop.
func firstClause(text string) string {
	if i := strings.IndexAny(text, ":."); i >= 0 {
		return text[:i]
	}
	return text
}

func (s *State) nodeProblems() []Problem {
	var all []Problem
	for _, n := range s.Nodes {
		switch {
		case n.Role == Down:
			all = append(all, Problem{n.ID + " is down.", &Action{Do: Restart, Node: n.ID}})
		case n.Role == Paused:
			all = append(all, Problem{n.ID + " is paused. The others cannot tell this from a crash.", &Action{Do: Resume, Node: n.ID}})
		case n.Role == Silent:
			all = append(all, Problem{Text: n.ID + " runs, but does not answer."})
		}
	}
	return all
}

// strays returns one Problem for each working node that does not follow the leader.
func (s *State) strays(leader string) []Problem {
	var all []Problem
	for _, n := range s.Nodes {
		switch {
		case leader == "" || !n.answers():
		case !n.Member:
			all = append(all, Problem{n.ID + " is not a member: it has no vote, and gets no new entries.", &Action{Do: Add, Node: n.ID}})
		case n.Role == Leader && leader != n.ID:
			all = append(all, oldLeader(n))
		case n.Leader != leader:
			all = append(all, Problem{Text: n.ID + " does not follow the leader."})
		}
	}
	return all
}

func oldLeader(n Node) Problem {
	return Problem{Text: fmt.Sprintf("%s still leads in the old term %d. It cannot commit anything.", n.ID, n.Term)}
}

// linkProblems returns one Problem for each isolated node, each cut link between other nodes, and each link with other faults.
func (s *State) linkProblems() []Problem {
	var all []Problem
	isolated := map[string]bool{}
	for _, n := range s.Nodes {
		if s.isIsolated(n.ID) {
			isolated[n.ID] = true
			all = append(all, Problem{n.ID + " is isolated: no message reaches it, and none leaves it.", &Action{Do: Heal, Node: n.ID}})
		}
	}
	for _, l := range s.Links {
		remedy := &Action{Do: Heal, From: l.From, To: l.To}
		if l.Cut && !isolated[l.From] && !isolated[l.To] {
			all = append(all, Problem{fmt.Sprintf("Messages from %s to %s are lost.", l.From, l.To), remedy})
		}
		if len(l.Faults) > 0 {
			all = append(all, Problem{fmt.Sprintf("The link from %s to %s is faulty: %s.", l.From, l.To, strings.Join(l.Faults, ", ")), remedy})
		}
	}
	return all
}

// list joins names, as in "n1, n2 and n3".
func list(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " and " + names[last]
}
