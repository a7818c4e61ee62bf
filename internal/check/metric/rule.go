package metric

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/evidence/observe"
)

// The values of Rule.Sum.
const (
	SumNode    = "node"    // the rule is about the sum of each node's series
	SumCluster = "cluster" // it is about the sum of the series of all nodes
)

// Rule is one demand on some series. It has bounds, or MaxRate, or Equal.
type Rule struct {
	Name     string // "": Title describes the rule
	Role     string // of Nodes, if the rule is only about that
	Nodes    []string
	Selector Selector
	Sum      string // "": the rule is about each series

	Min, Max *float64
	MaxRate  *float64 // the most that a counter rises in Per
	Per      time.Duration
	Equal    bool // on all nodes

	For           time.Duration // a breach counts only if it lasts so long
	AfterRecovery bool          // the rule must only come to hold after all faults have ended
}

// Title returns the name of the rule, or else says what it demands.
func (r Rule) Title() string {
	if r.Name != "" {
		return r.Name
	}
	text := r.subject()
	if r.Role != "" {
		text += " of " + r.Role
	}
	switch {
	case r.MaxRate != nil:
		text += fmt.Sprintf(" rises by at most %s in %v", number(*r.MaxRate), r.per())
	case r.Equal:
		text += " is equal on all nodes"
	case r.Min == nil:
		text += " is at most " + number(*r.Max)
	case r.Max == nil:
		text += " is at least " + number(*r.Min)
	case *r.Min == *r.Max:
		text += " is " + number(*r.Min)
	default:
		text += " is from " + number(*r.Min) + " to " + number(*r.Max)
	}
	if r.For != 0 {
		text += fmt.Sprintf(", except for less than %v", r.For)
	}
	if r.AfterRecovery {
		text += " after recovery"
	}
	return text
}

func (r Rule) subject() string {
	switch r.Sum {
	case SumNode:
		return "a node's sum of " + r.Selector.String()
	case SumCluster:
		return "the cluster's sum of " + r.Selector.String()
	}
	return r.Selector.String()
}

func (r Rule) per() time.Duration { return cmp.Or(r.Per, time.Second) }

// comparesNodes reports whether the rule needs the values of several nodes at one time.
func (r Rule) comparesNodes() bool { return r.Equal || r.Sum == SumCluster }

// Window returns how long the nodes must be watched at least, to see that the rule holds.
func (r Rule) Window() time.Duration {
	if r.AfterRecovery && r.MaxRate != nil {
		return max(window, 3*r.per())
	}
	return window
}

// beyond returns how far all values from low to high are outside the bounds; 0 if one of them is within.
func (r Rule) beyond(low, high float64) float64 {
	switch {
	case r.Max != nil && low > *r.Max:
		return low - *r.Max
	case r.Min != nil && high < *r.Min:
		return *r.Min - high
	}
	return 0
}

// Wanted returns what a scraper must keep for these rules.
func Wanted(rules []Rule) observe.Selection {
	s := observe.Selection{Keep: func(node, key string) bool {
		return slices.ContainsFunc(rules, func(r Rule) bool { return r.Selector.Matches(key) && slices.Contains(r.Nodes, node) })
	}}
	for _, r := range rules {
		s.Names, s.UTF8 = append(s.Names, r.Selector.Name), s.UTF8 || r.Selector.needsQuotes()
	}
	return s
}

func number(v float64) string {
	if v == float64(int64(v)) {
		return strconv.FormatInt(int64(v), 10)
	}
	return strconv.FormatFloat(v, 'g', 12, 64)
}
