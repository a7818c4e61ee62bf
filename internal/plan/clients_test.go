package plan

import (
	"strings"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/system"
)

func TestClients_PassTheNetworkOnlyIfAFaultNamesThem(t *testing.T) {
	alone := &system.System{Nodes: 1, Ports: []string{"client"}}
	for step, want := range map[string]struct{ named, needsPeers bool }{
		"partition: {groups: [n1, rest]}":                                       {false, true},
		"toxic: {type: latency, attributes: {latency: 5}}":                      {false, true},
		"partition: {groups: [all, clients], one_way: packets}":                 {true, false},
		"partition: {groups: [[n1, clients], rest]}":                            {true, true},
		"toxic: {from: clients, type: latency, attributes: {latency: 5}}":       {true, false},
		"trigger: {when: {from: n1}, do: [partition: {groups: [n1, clients]}]}": {true, true},
	} {
		s := withSteps(t, "", step)
		var o cluster.Options
		if s.Prepare(&o); o.Clients != want.named || len(s.Missing(alone)) > 0 != want.needsPeers {
			t.Errorf("%s: clients pass the network: %v; one server lacks %q", step, o.Clients, s.Missing(alone))
		}
	}
}

func TestClients_AreNoNode(t *testing.T) {
	for _, step := range []string{
		"kill: clients", "drop: {from: clients}", "toxic: {to: clients, type: latency}", "partition: {shape: ring, nodes: [all, clients]}",
	} {
		_, err := Parse("f.yaml", []byte("name: x\nexpect: {ok: {get: 1}}\ntimeline:\n  - "+step))
		if err == nil || !strings.Contains(err.Error(), "clients can stand only") {
			t.Errorf("%s: %v", step, err)
		}
	}
}
