package selector

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

// Pool contains the nodes that a selector picks from, and what their names and roles mean. All lists are in order.
type Pool struct {
	Nodes    []string // all nodes of the cluster
	Voters   []string
	Eligible []string            // those that the action can act on
	Leader   string              // "": none
	Leaders  []string            // one for each of Groups that has one; they replace Leader
	Groups   map[string][]string // nodes by their group; empty: the system has none
	Bound    map[string][]string // nodes by the name that a step gave them with `as`
	Roles    map[string][]string // nodes by their role in the system file
	Spared   []string            // only their names, their roles and Rest select these
	Taken    []string            // nodes that are in earlier groups of the partition
	Lenient  bool                // "leader not X" is a follower while X leads
	Rand     *rand.Rand
}

// ErrNoLeader is returned when a selector names the leader and there is none.
var ErrNoLeader = errors.New("no running node leads")

// Pick returns the selected nodes, sorted by name. It is an error if there are none.
func (s Selector) Pick(p Pool) ([]string, error) {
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
		return nil, fmt.Errorf("no node matches %q (possible: %s)", s, listed(p.Eligible))
	}
	return picked, nil
}

func (it item) pick(p Pool) ([]string, error) {
	if it.of != "" {
		var err error
		if p, err = p.within(it.of); err != nil {
			return nil, err
		}
	}
	var excluded []string
	for _, name := range it.not {
		found, err := p.named(name)
		if err != nil {
			return nil, err
		}
		excluded = append(excluded, found...)
	}
	isExcluded := func(n string) bool { return slices.Contains(excluded, n) }
	possible := slices.DeleteFunc(slices.Clone(p.Eligible), func(n string) bool { return isExcluded(n) || slices.Contains(p.Taken, n) })
	if role, ok := it.role(); ok {
		return p.draw(slices.DeleteFunc(possible, func(n string) bool { return n != role && !slices.Contains(p.Roles[role], n) }), it.count)
	}
	if it.target != Rest {
		possible = slices.DeleteFunc(possible, func(n string) bool { return slices.Contains(p.Spared, n) })
	}
	if it.target == All || it.target == Any || it.target == Rest {
		return p.draw(possible, it.count)
	}
	possible = slices.DeleteFunc(possible, func(n string) bool { return !slices.Contains(p.Voters, n) })
	switch it.target {
	case Leader, Leaders:
		leaders, err := it.pickLeaders(p, isExcluded)
		if p.Lenient && err == nil && len(leaders) == 0 {
			return p.draw(possible, 1)
		}
		return leaders, err
	case Follower, Followers:
		possible = slices.DeleteFunc(possible, func(n string) bool { return slices.Contains(p.leaders(), n) })
		count := it.count
		if count == 0 && it.target == Follower {
			count = 1
		}
		return p.draw(possible, count)
	case Minority:
		if len(p.Voters) < 3 {
			return nil, fmt.Errorf("minority needs at least 3 voters, but the voters are: %s", listed(p.Voters))
		}
		return p.draw(possible, (len(p.Voters)-1)/2)
	case Majority:
		return p.draw(possible, len(p.Voters)/2+1)
	}
	named, err := p.named(it.target)
	return slices.DeleteFunc(slices.Clone(named), isExcluded), err
}

// named returns the nodes that a name stands for: leader, a node, a service, or a name from an earlier step.
func (p Pool) named(name string) ([]string, error) {
	if name == Leader {
		if len(p.leaders()) == 0 {
			return nil, ErrNoLeader
		}
		return p.leaders(), nil
	}
	if nodes, ok := p.Bound[name]; ok {
		return nodes, nil
	}
	if nodes, ok := p.Roles[name]; ok && !slices.Contains(p.Nodes, name) {
		return nodes, nil
	}
	if slices.Contains(p.Nodes, name) || IsOfMessage(name) || name == Clients {
		return []string{name}, nil
	}
	// Maelstrom's nodes count from n0. A scenario that counts from n1 still finds them all.
	if len(p.Nodes) > 0 && p.Nodes[0] == "n0" && Number(name) == len(p.Nodes) {
		return p.Nodes[:1], nil
	}
	return nil, fmt.Errorf("%q is not a node of this cluster", name)
}

// draw returns "count" nodes, chosen at random. If count is 0, it returns all of them.
func (p Pool) draw(from []string, count int) ([]string, error) {
	if count == 0 {
		return from, nil
	}
	if count > len(from) {
		return nil, fmt.Errorf("the step needs %s, but can choose only from: %s", plural.Count(count, "node"), listed(from))
	}
	shuffled := slices.Clone(from)
	p.Rand.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
	return shuffled[:count], nil
}

// listed returns the nodes for an error message.
func listed(nodes []string) string {
	if len(nodes) == 0 {
		return "none"
	}
	return strings.Join(nodes, ", ")
}
