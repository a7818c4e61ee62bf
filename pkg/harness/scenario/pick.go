package scenario

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/observe"
)

// candidates says which nodes an action can act on.
type candidates func(cluster.Endpoint) bool

func anyNode(cluster.Endpoint) bool         { return true }
func isRunning(e cluster.Endpoint) bool     { return e.State == cluster.Running }
func isDown(e cluster.Endpoint) bool        { return e.State == cluster.Down }
func isPaused(e cluster.Endpoint) bool      { return e.State == cluster.Paused }
func hasProcess(e cluster.Endpoint) bool    { return isRunning(e) || isPaused(e) }
func isRestartable(e cluster.Endpoint) bool { return e.State != cluster.Absent }
func isStartable(e cluster.Endpoint) bool   { return e.State == cluster.Absent }
func hasRun(e cluster.Endpoint) bool        { return e.Started }
func hasStopped(e cluster.Endpoint) bool    { return hasRun(e) && !hasProcess(e) }

// nodes returns the nodes for which the given function returns true, in order.
func (r *run) nodes(are candidates) []string {
	var nodes []string
	for _, e := range r.cluster.Endpoints() {
		if are(e) {
			nodes = append(nodes, e.ID)
		}
	}
	return nodes
}

// pick returns the nodes that a selector selects. Roles other than `leader` skip the nodes in "taken". If the selector depends on the
// leader, pick waits for a leader first. Random choices depend only on the seed and the position of the step.
func (r *run) pick(ctx context.Context, st *Step, s Selector, from candidates, taken ...string) ([]string, error) {
	if s.needsLeader() {
		ctx, cancel := context.WithTimeout(ctx, st.within())
		defer cancel()
		err := r.cluster.Await(ctx, "a leader", func(now cluster.Snapshot) bool { return now.Leader() != "" })
		if err != nil {
			return nil, timedOut(err, "a leader", st.within(), mustHappen)
		}
	}
	p := r.pool(from)
	p.taken, p.rand = taken, rand.New(rand.NewPCG(r.o.Seed, uint64(st.position)+1))
	return s.pick(p)
}

func (r *run) pickOne(ctx context.Context, st *Step, s Selector, from candidates) (string, error) {
	nodes, err := r.pick(ctx, st, s, from)
	if err == nil && len(nodes) != 1 {
		err = fmt.Errorf("%q means %d nodes (%s): name one", s, len(nodes), strings.Join(nodes, ", "))
	}
	if err != nil {
		return "", err
	}
	return nodes[0], nil
}

func (r *run) pool(from candidates) pool {
	now := r.cluster.Snapshot()
	return pool{nodes: r.cluster.Nodes(), voters: r.voters(now), eligible: r.nodes(from), leader: now.Leader(), bound: r.bound}
}

// voters returns the nodes whose majority decides: the voters of the newest committed configuration or, if there is none yet, the initial
// members.
func (r *run) voters(s cluster.Snapshot) []string {
	if c := s.Configuration(); len(c.Members) > 0 {
		return c.IDs(observe.Voter, observe.Leaving)
	}
	return r.cluster.Nodes()[:r.s.Cluster.Nodes]
}

// pool contains the nodes that a selector picks from, and what their names and roles mean. All lists are in order.
type pool struct {
	nodes    []string // all nodes of the cluster
	voters   []string
	eligible []string            // those that the action can act on
	leader   string              // "": none
	bound    map[string][]string // nodes by the name that a step gave them with `as`
	taken    []string            // nodes that are in earlier groups of the partition
	rand     *rand.Rand
}

// errNoLeader is returned when a selector names the leader and there is none.
var errNoLeader = errors.New("no running node leads")

// pick returns the selected nodes, sorted by name. It is an error if there are none.
func (s Selector) pick(p pool) ([]string, error) {
	var picked []string
	for _, it := range s.items {
		found, err := it.pick(p)
		if err != nil {
			return nil, err
		}
		picked = append(picked, found...)
	}
	slices.Sort(picked)
	picked = slices.Compact(picked)
	if len(picked) == 0 {
		return nil, fmt.Errorf("no node matches %q (possible: %s)", s, listed(p.eligible))
	}
	return picked, nil
}

func (it item) pick(p pool) ([]string, error) {
	var excluded []string
	for _, name := range it.not {
		found, err := p.named(name)
		if err != nil {
			return nil, err
		}
		excluded = append(excluded, found...)
	}
	isExcluded := func(n string) bool { return slices.Contains(excluded, n) }
	possible := slices.DeleteFunc(slices.Clone(p.eligible), func(n string) bool { return isExcluded(n) || slices.Contains(p.taken, n) })
	if it.target == targetAll || it.target == targetAny || it.target == targetRest {
		return p.draw(possible, it.count)
	}
	possible = slices.DeleteFunc(possible, func(n string) bool { return !slices.Contains(p.voters, n) })
	switch it.target {
	case targetFollower, targetFollowers:
		possible = slices.DeleteFunc(possible, func(n string) bool { return n == p.leader })
		count := it.count
		if count == 0 && it.target == targetFollower {
			count = 1
		}
		return p.draw(possible, count)
	case targetMinority:
		if len(p.voters) < 3 {
			return nil, fmt.Errorf("minority needs at least 3 voters, but the voters are: %s", listed(p.voters))
		}
		return p.draw(possible, (len(p.voters)-1)/2)
	case targetMajority:
		return p.draw(possible, len(p.voters)/2+1)
	}
	named, err := p.named(it.target)
	return slices.DeleteFunc(slices.Clone(named), isExcluded), err
}

// named returns the nodes that a name stands for: leader, a node, or a name from an earlier step.
func (p pool) named(name string) ([]string, error) {
	if name == targetLeader {
		if p.leader == "" {
			return nil, errNoLeader
		}
		return []string{p.leader}, nil
	}
	if nodes, ok := p.bound[name]; ok {
		return nodes, nil
	}
	if slices.Contains(p.nodes, name) || isOfMessage(name) {
		return []string{name}, nil
	}
	return nil, fmt.Errorf("%q is not a node of this cluster", name)
}

// draw returns "count" nodes, chosen at random. If count is 0, it returns all of them.
func (p pool) draw(from []string, count int) ([]string, error) {
	if count == 0 {
		return from, nil
	}
	if count > len(from) {
		return nil, fmt.Errorf("the step needs %d nodes, but can choose only from: %s", count, listed(from))
	}
	shuffled := slices.Clone(from)
	p.rand.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
	return shuffled[:count], nil
}

// listed returns the nodes for an error message.
func listed(nodes []string) string {
	if len(nodes) == 0 {
		return "none"
	}
	return strings.Join(nodes, ", ")
}
