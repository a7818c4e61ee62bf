package system

import (
	"strings"
	"testing"
)

const ledSystem = plainSystem + "status: [{run: [x], leader: a}]\n"

func TestGroups_ByNumberAndRole(t *testing.T) {
	s, err := Parse("f", []byte(ledSystem+"nodes: 5\nroles: {east: {nodes: [1, 2]}}\ngroups: {a: east, b: [3, '4']}"))
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"a", "a", "b", "b", ""} {
		if got := s.FixedGroup(i); got != want {
			t.Errorf("node %d is in the group %q, want %q", i+1, got, want)
		}
	}
	if !s.Has(Groups) || s.LeastNodes() != 4 {
		t.Errorf("it has groups: %v; the least size is %d", s.Has(Groups), s.LeastNodes())
	}
}

func TestParse_RejectsWrongGroupsAndHealth(t *testing.T) {
	for text, want := range map[string]string{
		plainSystem + "groups: {a: [1]}":                                          "add status with leader",
		plainSystem + "status: [{run: [x], leader: a, group: b}]\ngroups: {a: 1}": "shows the groups too",
		plainSystem + "status: [{run: [x], leader: a, group: 'b +'}]":             "unexpected token",
		plainSystem + "healthy: [{on: leader, run: [x]}]":                         "needs to know the leader",
		ledSystem + "groups: {a: [4]}":                                            "from 1 to 3",
		ledSystem + "groups: {a: [1, 2], b: [2]}":                                 "a node has one group",
		ledSystem + "groups: {a: []}":                                             "has no members",
		ledSystem + "groups: {n1: [1]}":                                           "that no node has",
		ledSystem + "groups: {a: [1]}\nroles: {p: {nodes: 1}}\nfixed_leader: p":   "a single one",
		ledSystem + "healthy: [{on: nobody, run: [x]}]":                           "nobody",
		ledSystem + "healthy: [{run: [x], refused: status == 2}]":                 "remove this key",
		ledSystem + "healthy: [{ok: status == 0}]":                                "exactly one of",
	} {
		if _, err := Parse("f", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", strings.TrimPrefix(text, plainSystem), err, want)
		}
	}
}
