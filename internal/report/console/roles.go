package console

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
)

// nodeCalled returns the node that an action is for. As in a scenario, it can be named as leader or follower.
func (c *Console) nodeCalled(ctx context.Context, a Action) (string, error) {
	isRole := a.Node == selector.Leader || a.Node == selector.Follower
	if !isRole || slices.Contains(c.cluster.Nodes(), a.Node) {
		return a.Node, nil
	}
	if !slices.Contains(c.can.facts, "leader") {
		return "", refuse(http.StatusBadRequest, "%s does not show which node leads: name one of %s", c.system.Name, strings.Join(c.cluster.Nodes(), ", "))
	}
	// A leader that was just isolated is about to be replaced, and is then the follower to heal.
	healsFollower := a.Do == Heal && a.Node == selector.Follower
	s, err := c.awaitLeader(ctx, func(s *State) bool { return !healsFollower || !s.isIsolated(s.claimant()) })
	if err != nil {
		return "", err
	}
	if a.Node == selector.Leader {
		return s.claimant(), nil
	}
	return s.followerFor(a.Do)
}

// awaitLeader returns a state with a leader that was observed after the call. It waits for one that suits, and else returns the last.
func (c *Console) awaitLeader(ctx context.Context, suits func(*State) bool) (*State, error) {
	const failovers = 3 // an election can end without a winner
	limit := min(failovers*c.system.Failover.Or(system.UsualFailover)+2*answerTime, actionTime/2)
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	s := &State{}
	_, next := c.feed.current()
	for seen := 0; seen < 2 || s.claimant() == "" || !suits(s); seen++ { // the first observation may have begun before the last action
		select {
		case <-next:
		case <-ctx.Done():
			if s.claimant() != "" {
				return s, nil
			}
			return nil, refuse(http.StatusConflict, "no node leads, also after %v: give the name of a node", limit)
		}
		var text []byte
		text, next = c.feed.current()
		s = &State{}
		if err := json.Unmarshal(text, s); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// isIsolated reports whether all links of a node are cut.
func (s *State) isIsolated(id string) bool {
	isConnected := func(n Node) bool { return n.ID != id && (!s.cut(id, n.ID) || !s.cut(n.ID, id)) }
	return len(s.Nodes) > 2 && !slices.ContainsFunc(s.Nodes, isConnected)
}

// followerFor returns a member that does not lead. It prefers one that the action changes.
func (s *State) followerFor(do string) (string, error) {
	leader := s.claimant()
	followers := slices.DeleteFunc(slices.Clone(s.Nodes), func(n Node) bool { return !n.Member || n.ID == leader })
	if len(followers) == 0 {
		return "", refuse(http.StatusConflict, "there is no follower: %s is the only member", leader)
	}
	suits := func(n Node) bool {
		isCut := s.cut(leader, n.ID) || s.cut(n.ID, leader)
		switch do {
		case Restart:
			return n.Role == Down
		case Resume:
			return n.Role == Paused
		case Heal:
			return isCut
		}
		return n.answers() && !isCut
	}
	if i := slices.IndexFunc(followers, suits); i >= 0 {
		return followers[i].ID, nil
	}
	return followers[max(0, slices.IndexFunc(followers, Node.answers))].ID, nil
}
