package system

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

const plainSystem = `
name: x
ports: [client, side]
peer: client
command: [x]
client: {driver: etcd, url: "http://${listen.client}"}
`

func TestRoles_GiveArgumentsAndSurviveStorage(t *testing.T) {
	s, err := Parse("f", []byte(plainSystem+`
lists: {copies: {of: replica, each: "${name}"}}
roles:
  source: {nodes: [2], args: ["${role}", "${copies}"]}
  replica: {nodes: rest, args: ["${source.addr_host.client}", "${source.addr_port.client}", "${n3.port.client}"], ready: {run: [y]}}
fixed_leader: source
`))
	if err != nil {
		t.Fatal(err)
	}
	c := Cluster{First: 3, Address: func(to, _ string) string { return "proxy:9" + to[1:] }}
	for _, name := range []string{"n1", "n2", "n3"} {
		c.Nodes = append(c.Nodes, Place{Name: name, Listen: map[string]string{"client": "own:8" + name[1:]}})
	}
	for i, want := range [][]string{{"proxy", "92", "83"}, {"source", "n1,n3"}} {
		if got := s.Node(c, i, Choice{}).Args; !slices.Equal(got, want) {
			t.Errorf("node %d has the arguments %q, want %q", i+1, got, want)
		}
	}
	if s.FixedLeaderNode() != "n2" || s.LeastNodes() != 3 {
		t.Errorf("the leader is %q, and the least size %d", s.FixedLeaderNode(), s.LeastNodes())
	}
	text, err := s.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	if stored, err := Unmarshal(text); err != nil || !reflect.DeepEqual(stored.Roles, s.Roles) {
		t.Errorf("stored as\n%s\nthe roles are %+v (%v), want %+v", text, stored.Roles, err, s.Roles)
	}
}

func TestParse_RejectsWrongDeployments(t *testing.T) {
	for more, want := range map[string]string{
		"roles: {a: {nodes: [4]}}":                         "from 1 to 3",
		"roles: {a: {nodes: 1}, b: {nodes: 1}}":            "a node has one role",
		"roles: {a: {nodes: 1, arg: [x]}}":                 `unknown key "arg"`,
		"roles: {a: {nodes: [1, 2, 3]}, b: {nodes: rest}}": "no node is left",
		"roles: {port: {nodes: 1}}":                        "use another name",
		"roles: [a]":                                       "a mapping",
		"roles: {a: {nodes: rest}}\nfixed_leader: a":       "a role that has one node",
		"first: ['${n4.host}']":                            "unknown placeholder",
		"first: ['${n1.hots}']":                            "unknown placeholder",
		"processes: {a: {command: [x], ports: other}}":     "add it to the system's ports",
		"processes: {main: {command: [x]}}":                "other than main",
		"init: [{repeat: true}]":                           "needs run",
		"path: [bin]":                                      "begins with /",
		"ready: {run: [x], output: y}":                     "choose one",
		"status: [{ask: x, leader: y}]":                    "cannot ask",
		"status: [{run: []}]":                              "is empty",
		"setup: [{process: start}]":                        "the action add",
	} {
		if _, err := Parse("f", []byte(plainSystem+more)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", more, err, want)
		}
	}
}
