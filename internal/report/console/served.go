package console

import (
	"fmt"
	"slices"
	"time"
)

// writeGap is how long all writes may fail before the page says that clients cannot write. The load makes about ten writes in this time.
const writeGap = time.Second

// judgeByClients replaces judge for systems whose nodes do not report which leader they follow. It uses the clients'
// results instead. "written" is the time of the last successful write.
func (s *State) judgeByClients(written time.Time) {
	for i := range s.Nodes {
		s.Nodes[i].Member = true
	}
	leader := s.claimant()
	s.Problems = slices.Concat(s.nodeProblems(), s.linkProblems())
	for _, n := range s.Nodes {
		if n.Role == Leader && n.Term < s.node(leader).Term {
			s.Problems = append(s.Problems, oldLeader(n))
		}
	}
	state, but, served := fmt.Sprintf("All %d nodes run", len(s.Nodes)), "and ", "clients can write."
	if len(s.Nodes) == 1 {
		state = s.Nodes[0].ID + " runs"
	}
	if leader != "" {
		but, served = "", leader+" leads and "+served
	}
	s.Tone = Good
	if len(s.Problems) > 0 {
		s.Tone, state, but = Degraded, firstClause(s.Problems[0].Text), "but "
	}
	switch {
	case s.Load == "":
		s.Headline = state + "."
	case s.Load != loadRuns:
		s.Tone, s.Headline = Degraded, state+". The clients are stopped, so it is not observed whether they can write."
	case !slices.ContainsFunc(s.Nodes, Node.answers):
		s.Tone, s.Headline = Bad, "Clients cannot write: no node works."
	case leader == "" && slices.Contains(s.Facts, "leader"):
		s.Tone, s.Headline = Bad, "Clients cannot write: there is no leader."
	case s.At.Sub(written) > writeGap:
		s.Tone, s.Headline = Bad, "Clients cannot write: no write has succeeded for more than a second."
	default:
		s.Headline = state + ", " + but + served
	}
}
