package selector

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// The roles that a selector can name. Nodes are chosen when the step runs.
const (
	All       = "all"       // every node that the action can act on, and that is not spared
	Any       = "any"       // the same, for conditions that one node can meet
	Rest      = "rest"      // every node that is in no earlier group of the partition
	Leader    = "leader"    // the running leader with the highest term; with groups, that of one of them
	Follower  = "follower"  // one voter that does not lead; a number in front selects that many
	Followers = "followers" // all voters that do not lead
	Minority  = "minority"  // the largest number of voters that is not a majority
	Majority  = "majority"  // the smallest number of voters that is a majority
)

// Clients stands for all clients of a run. They are no node: only partitions, toxics and faults at requests can name them, and no role includes them.
const Clients = record.Clients

// In a trigger, these placeholders stand for the calling node and the called node on the link of the matching message.
const (
	Source = "$source"
	Target = "$target"
)

var boundName = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)

// Selector selects nodes: "n1", a name that an earlier step gave, a service, or a role. A role can have a number in front and exclusions behind it:
// "2 followers not F1". A list selects the nodes of all its items.
type Selector struct {
	items []item
}

// item is one item of a selector's list.
type item struct {
	count  int // number of nodes to pick; 0: the target's default
	target string
	of     string // the group to pick from, or nodes in it; "": the whole cluster
	not    []string
}

// rolePrefix begins a target that is a role of the system file, as in "role replica".
const rolePrefix = "role "

// role returns the role or service of the system file that the item names. A node of a service counts as one, too.
func (it item) role() (string, bool) {
	name, found := strings.CutPrefix(it.target, rolePrefix)
	return name, found || system.IsServiceName(name)
}

func (it item) String() string {
	s := it.target
	if it.count > 0 {
		s = strconv.Itoa(it.count) + " " + s
	}
	if it.of != "" {
		s += " of " + it.of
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

// Given reports whether the file has a selector here.
func (s Selector) Given() bool { return len(s.items) > 0 }

// ErrNoNodes is returned for a selector without items.
var ErrNoNodes = errors.New("names no node: write a node such as n1, a role such as leader, or a name from an earlier step")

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
	if !s.Given() {
		return ErrNoNodes
	}
	return nil
}

// MarshalYAML implements yaml.Marshaler.
func (s Selector) MarshalYAML() (any, error) {
	if len(s.items) == 1 {
		return s.String(), nil
	}
	return strings.Split(s.String(), ", "), nil
}

// Of returns the selector with these items, such as Of("leader") or Of("n1", "follower not n1"). It is for items that the program itself
// writes, and panics if one is malformed.
func Of(items ...string) Selector {
	var s Selector
	for _, text := range items {
		it, err := parseItem(text)
		if err != nil {
			panic(err)
		}
		s.items = append(s.items, it)
	}
	return s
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
		return it, ErrNoNodes
	}
	if words[0] == "not" { // "not L1" is short for "all not L1"
		words = append([]string{All}, words...)
	}
	if len(words) > 1 && words[0]+" " == rolePrefix {
		words = append([]string{rolePrefix + words[1]}, words[2:]...)
	}
	it.target = words[0]
	_, isRole := it.role()
	if !isRole && !isTarget(it.target) {
		return it, fmt.Errorf("%q is not a node such as n1, a service, a role (%s), or a name from an earlier step, which begins with a capital", it.target, yamlfile.Join(append(roles(), rolePrefix+"NAME")))
	}
	if len(words) > 2 && words[1] == wordOf && (isRole || slices.Contains(roles(), it.target)) {
		if it.of, words = words[2], words[2:]; slices.Contains(roles(), it.of) {
			return it, fmt.Errorf("%q: after \"of\", write a group, a node, or a name from an earlier step", text)
		}
	}
	for rest := words[1:]; len(rest) > 0; rest = rest[2:] {
		if rest[0] != "not" || len(rest) < 2 {
			return it, fmt.Errorf("%q: after %s, only \"not NAME\" can follow", text, it.target)
		}
		if rest[1] != Leader && !boundName.MatchString(rest[1]) && !IsNode(rest[1]) {
			return it, fmt.Errorf("%q: after \"not\", write leader, a node, a service, or a name from an earlier step", text)
		}
		it.not = append(it.not, rest[1])
	}
	if it.count > 0 && !isRole && !slices.Contains([]string{Leaders, Follower, Followers, All, Any}, it.target) {
		return it, fmt.Errorf("%q: a number can only stand before leaders, followers, a service, role or all", text)
	}
	return it, nil
}

func roles() []string {
	return []string{Leader, Leaders, Follower, Followers, Minority, Majority, All, Any, Rest}
}

// IsBuiltIn reports whether a name is a role such as leader, or a node such as n1.
func IsBuiltIn(name string) bool { return slices.Contains(roles(), name) || Number(name) > 0 }

func isTarget(s string) bool {
	return slices.Contains(roles(), s) || system.IsNodeName(s) || boundName.MatchString(s) || IsOfMessage(s) || s == Clients
}

// IsOfMessage reports whether a name stands for a node of the message that a trigger matched.
func IsOfMessage(name string) bool { return name == Source || name == Target }

// Names reports whether the selector has one of these targets.
func (s Selector) Names(targets ...string) bool {
	return slices.ContainsFunc(s.items, func(it item) bool { return slices.Contains(targets, it.target) })
}

// OnlyClients reports whether the selector names the clients and no node.
func (s Selector) OnlyClients() bool {
	return s.Given() && !slices.ContainsFunc(s.items, func(it item) bool { return it.target != Clients })
}

// NeedsLeader reports whether nodes can be picked only while there is a leader.
func (s Selector) NeedsLeader() bool {
	return s.Names(Leader, Leaders, Follower, Followers) ||
		slices.ContainsFunc(s.items, func(it item) bool { return slices.Contains(it.not, Leader) })
}

// IsFixed reports whether the selector means the same nodes whoever leads, and picks none at random.
func (s Selector) IsFixed() bool {
	return !s.NeedsLeader() && !s.Names(Minority, Majority) && !slices.ContainsFunc(s.items, func(it item) bool { return it.count > 0 })
}

// Mentions returns every node, name and role in the selector, the excluded ones too.
func (s Selector) Mentions() []string {
	var all []string
	for _, it := range s.items {
		if all = append(append(all, it.target), it.not...); it.of != "" {
			all = append(all, it.of)
		}
	}
	return all
}

// Needs returns what a system must have, so that nodes can be picked.
func (s Selector) Needs() []system.Ability {
	var all []system.Ability
	if s.NeedsLeader() {
		all = append(all, system.Leader)
	}
	if s.Names(Minority, Majority) {
		all = append(all, system.Peers, system.Majority)
	}
	if s.Names(Clients) {
		all = append(all, system.ClientFaults)
	}
	for _, it := range s.items {
		if role, ok := it.role(); ok {
			all = append(all, system.HasRole(role))
		}
		for _, name := range it.not {
			if system.IsServiceName(name) {
				all = append(all, system.HasRole(name))
			}
		}
		if it.of != "" {
			all = append(all, system.Groups)
		}
	}
	return all
}

// Choices lists the words that select nodes of a system, for a message.
func Choices(sys *system.System) string {
	usable := slices.DeleteFunc(roles(), func(role string) bool { return !sys.Has(Selector{items: []item{{target: role}}}.Needs()...) })
	return yamlfile.Join(slices.Concat(sys.Roles.Names(), usable))
}

// IsBound reports whether a name has the form of those that steps give with `as`.
func IsBound(name string) bool { return boundName.MatchString(name) }

// IsNode reports whether a name has the form of a node's.
func IsNode(name string) bool { return system.IsNodeName(name) || system.IsServiceName(name) }

// Number returns 3 for n3, and 0 for a name that is not a node's.
func Number(name string) int {
	if !system.IsNodeName(name) {
		return 0
	}
	n, _ := strconv.Atoi(name[1:]) // it is a number
	return n
}
