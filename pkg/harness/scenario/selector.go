package scenario

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/pkg/harness/yamlfile"
)

// The roles that a selector can name. Nodes are chosen when the step runs.
const (
	targetAll       = "all"       // every node that the action can act on
	targetAny       = "any"       // the same, for conditions that one node can meet
	targetRest      = "rest"      // every node that is in no earlier group of the partition
	targetLeader    = "leader"    // the running leader with the highest term
	targetFollower  = "follower"  // one voter that does not lead; a number in front selects that many
	targetFollowers = "followers" // all voters that do not lead
	targetMinority  = "minority"  // the largest number of voters that is not a majority
	targetMajority  = "majority"  // the smallest number of voters that is a majority
)

// In a trigger, these placeholders stand for the calling node and the called node on the link of the matching message.
const (
	targetSource = "$source"
	targetTarget = "$target"
)

var (
	nodeName  = regexp.MustCompile(`^n[1-9]$`)
	boundName = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)
)

// Selector selects nodes: "n1", a name that an earlier step gave, or a role. A role can have a number in front and exclusions behind it:
// "2 followers not F1". A list selects the nodes of all its items.
type Selector struct {
	items []item
}

// item is one item of a selector's list.
type item struct {
	count  int // number of nodes to pick; 0: the target's default
	target string
	not    []string
}

func (it item) String() string {
	s := it.target
	if it.count > 0 {
		s = strconv.Itoa(it.count) + " " + s
	}
	for _, n := range it.not {
		s += " not " + n
	}
	return s
}

func (s Selector) String() string {
	words := make([]string, len(s.items))
	for i, it := range s.items {
		words[i] = it.String()
	}
	return strings.Join(words, ", ")
}

// given reports whether the file has a selector here.
func (s Selector) given() bool { return len(s.items) > 0 }

var errNoNodes = errors.New("names no node: write a node such as n1, a role such as leader, or a name from an earlier step")

// UnmarshalYAML implements yaml.Unmarshaler.
func (s *Selector) UnmarshalYAML(n *yaml.Node) error {
	texts := []string{n.Value}
	if n.Kind == yaml.SequenceNode {
		texts = nil
		for _, item := range n.Content {
			texts = append(texts, item.Value)
		}
	}
	for _, text := range texts {
		t, err := parseItem(text)
		if err != nil {
			return err
		}
		s.items = append(s.items, t)
	}
	if !s.given() {
		return errNoNodes
	}
	return nil
}

func parseItem(text string) (item, error) {
	words := strings.Fields(text)
	var it item
	if len(words) > 1 {
		if n, err := strconv.Atoi(words[0]); err == nil {
			if n < 1 {
				return it, fmt.Errorf("%q: the number must be at least 1", text)
			}
			it.count, words = n, words[1:]
		}
	}
	if len(words) == 0 {
		return it, errNoNodes
	}
	if words[0] == "not" { // "not L1" is short for "all not L1"
		words = append([]string{targetAll}, words...)
	}
	it.target = words[0]
	if !isTarget(it.target) {
		return it, fmt.Errorf("%q is not a node such as n1, a role (%s), or a name from an earlier step, which begins with a capital", it.target, yamlfile.Join(roles()))
	}
	for rest := words[1:]; len(rest) > 0; rest = rest[2:] {
		if rest[0] != "not" || len(rest) < 2 {
			return it, fmt.Errorf("%q: after %s, only \"not NAME\" can follow", text, it.target)
		}
		if rest[1] != targetLeader && !boundName.MatchString(rest[1]) && !nodeName.MatchString(rest[1]) {
			return it, fmt.Errorf("%q: after \"not\", write leader, a node, or a name from an earlier step", text)
		}
		it.not = append(it.not, rest[1])
	}
	if it.count > 0 && !slices.Contains([]string{targetFollower, targetFollowers, targetAll, targetAny}, it.target) {
		return it, fmt.Errorf("%q: a number can only stand before followers or all", text)
	}
	return it, nil
}

func roles() []string {
	return []string{targetLeader, targetFollower, targetFollowers, targetMinority, targetMajority, targetAll, targetAny, targetRest}
}

func isTarget(s string) bool {
	return slices.Contains(roles(), s) || nodeName.MatchString(s) || boundName.MatchString(s) || isOfMessage(s)
}

func isOfMessage(name string) bool { return name == targetSource || name == targetTarget }

// names reports whether the selector has one of these targets.
func (s Selector) names(targets ...string) bool {
	return slices.ContainsFunc(s.items, func(it item) bool { return slices.Contains(targets, it.target) })
}

// needsLeader reports whether nodes can be picked only while there is a leader.
func (s Selector) needsLeader() bool {
	return s.names(targetLeader, targetFollower, targetFollowers) ||
		slices.ContainsFunc(s.items, func(it item) bool { return slices.Contains(it.not, targetLeader) })
}

// nodes checks a selector that must be given.
func (v value) nodes(s Selector) {
	if !s.given() {
		v.Wrong("%v", errNoNodes)
	}
	v.optionalNodes(s)
}

// optionalNodes checks the names in a selector.
func (v value) optionalNodes(s Selector) {
	nodes, spares := v.file.scenario.Cluster.Nodes, v.file.scenario.Cluster.Spares
	for _, it := range s.items {
		for _, name := range append([]string{it.target}, it.not...) {
			switch {
			case boundName.MatchString(name) && !slices.Contains(v.file.bound, name):
				v.Unresolved("no earlier step has `as: %s`: add it to the step that picks these nodes", name)
			case nodeName.MatchString(name) && nodes > 0 && int(name[1]-'0') > nodes+spares:
				v.Wrong("%s is not in a cluster of %d nodes and %d spares", name, nodes, spares)
			case name == targetRest && !slices.Contains(v.Path(), "groups"):
				v.Wrong("rest is only for the groups of a partition: use all, with exclusions")
			case isOfMessage(name) && !slices.Contains(v.Path(), "do"):
				v.Wrong("%s is allowed only in the `do` list of a trigger", name)
			}
		}
	}
}

// namedNodes checks a selector of a condition. The selector must not depend on the leader, which may change during the wait. It must
// not pick nodes at random either.
func (v value) namedNodes(s Selector) {
	v.nodes(s)
	if s.needsLeader() || s.names(targetMinority, targetMajority) || slices.ContainsFunc(s.items, func(it item) bool { return it.count > 0 }) {
		v.Wrong("%q: a condition needs nodes, names from earlier steps, any or all, with exclusions", s)
	}
}
