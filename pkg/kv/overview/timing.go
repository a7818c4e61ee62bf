package overview

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// slowCalls returns a sentence for each node whose calls are too slow for its settings.
func (c *Cluster) slowCalls() []string {
	var problems []string
	for _, n := range c.Nodes {
		if n.State == nil || n.SlowCalls == nil {
			continue
		}
		took := time.Duration(n.SlowCalls.TookMS) * time.Millisecond
		problems = append(problems, fmt.Sprintf("Calls from %s to %s take %v, which is too slow: %s.", n.ID, n.SlowCalls.Peer, took, n.SlowCalls.Advice))
	}
	return problems
}

// unequalTiming returns a sentence for each flag in which the nodes differ. It leaves out nodes that do not report their timing.
func (c *Cluster) unequalTiming() []string {
	var known []Node
	for _, n := range c.Nodes {
		if n.State != nil && n.Timing != nil {
			known = append(known, n)
		}
	}
	danger := ""
	if slices.ContainsFunc(known, func(n Node) bool { return n.Timing.ReadMode == "lease" }) {
		danger = " Reads by lease can be stale."
	}
	var problems []string
	for _, flag := range []struct {
		name   string
		value  func(*Timing) string
		danger string
	}{
		{"--election-timeout", func(t *Timing) string { return t.ElectionTimeout }, danger},
		{"--read-mode", func(t *Timing) string { return t.ReadMode }, danger},
		{"--heartbeat-interval", func(t *Timing) string { return t.HeartbeatInterval }, ""},
	} {
		if groups := groupBy(known, flag.value); len(groups) > 1 {
			values := strings.Join(groups, "; ")
			problems = append(problems, fmt.Sprintf("The nodes differ in %s: %s.%s Give all nodes the same value.", flag.name, values, flag.danger))
		}
	}
	return problems
}

// groupBy returns a phrase such as "5s on n1, n2" for each value of a setting.
func groupBy(nodes []Node, setting func(*Timing) string) []string {
	var values []string
	owners := map[string][]string{}
	for _, n := range nodes {
		value := setting(n.Timing)
		if owners[value] == nil {
			values = append(values, value)
		}
		owners[value] = append(owners[value], string(n.ID))
	}
	var groups []string
	for _, value := range values {
		groups = append(groups, value+" on "+strings.Join(owners[value], ", "))
	}
	return groups
}
