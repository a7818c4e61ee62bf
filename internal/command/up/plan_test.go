package up

import (
	"strings"
	"testing"

	"whitewater/internal/launch"
	"whitewater/internal/system"
)

func TestPlan_TakesNodesAndSettings(t *testing.T) {
	sys, err := launch.FindSystem(launch.OwnNode)
	if err != nil {
		t.Fatal(err)
	}
	p, err := Options{Nodes: 5, Set: []string{"heartbeat-interval=50ms"}}.plan(sys)
	if err != nil || p.Cluster.Nodes != 5 || p.Cluster.Spares != 2 || p.Cluster.Flags["heartbeat-interval"] != "50ms" {
		t.Errorf("got %+v, %v", p, err)
	}
	if p, err := (Options{Nodes: system.MaxNodes(sys)}).plan(sys); err != nil || p.Cluster.Spares != 0 {
		t.Errorf("the largest cluster: got %+v, %v", p, err)
	}
}

func TestPlan_RefusesWhatTheSystemCannotDo(t *testing.T) {
	for want, f := range map[string]Options{
		"must be from 1 to":       {System: launch.OwnNode, Nodes: 1000},
		"and one value":           {System: launch.OwnNode, Set: []string{"heartbeat-interval=50ms,80ms"}},
		"given twice":             {System: launch.OwnNode, Set: []string{"max-batch=1", "max-batch=2"}},
		"sets --data-dir itself":  {System: launch.OwnNode, Set: []string{"data-dir=x"}},
		"do not form a cluster":   {System: "redis", Nodes: 3},
		"etcd does not take them": {System: "etcd", Set: []string{"max-batch=1"}},
	} {
		sys, err := launch.FindSystem(f.System)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := f.plan(sys); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
