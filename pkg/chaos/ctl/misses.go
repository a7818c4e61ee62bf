package ctl

import (
	"context"
	"strings"
	"time"

	"whitewater/internal/base/methodname"
	"whitewater/pkg/chaos"
)

// startOfNodes is how long links may be unused because their nodes are still starting.
const startOfNodes = 5 * time.Second

// noteMisses says why active faults cannot have an effect. The command has succeeded by then, so a request that fails here only loses
// the note, as with a server of an older release.
func (s *session) noteMisses(ctx context.Context) {
	traffic, err := s.client.Traffic(ctx)
	if err != nil {
		return
	}
	active, err := s.activeFaults(ctx)
	if err != nil {
		return
	}
	for _, method := range active.unmatchedMethods() {
		if miss := methodname.Check(method, traffic.Methods); miss != nil {
			s.note("So far, %s.", miss)
		} else if len(traffic.Methods) == 0 && !strings.Contains(method, ".") {
			s.note("No message has passed yet. The method %q must be the whole name, such as Raft.AppendEntries: "+
				"'chaosproxy ctl list' will name the methods that were seen.", method)
		}
	}
	if active.lackTraffic(traffic) {
		s.note("No node is connected to the proxy. If the nodes run, they bypass it: start raftnode with --local N --proxied, or with --fixed-peers.")
	}
}

// unmatchedMethods returns the methods of the message faults and triggers that have matched nothing on some link.
func (a activeFaults) unmatchedMethods() []string {
	var methods []string
	for _, faults := range a.messages {
		for _, f := range faults {
			if f.Method != "" && f.Matched == 0 {
				methods = append(methods, f.Method)
			}
		}
	}
	for _, t := range a.triggers {
		if t.When.Method != "" && t.Matches == 0 {
			methods = append(methods, t.When.Method)
		}
	}
	return distinct(methods)
}

// lackTraffic reports whether there are faults, but no connections, although the nodes have had time to connect.
func (a activeFaults) lackTraffic(traffic chaos.TrafficSummary) bool {
	for _, p := range a.partitions {
		if p.Mode == chaos.ModeRefuse {
			return false // the partition itself closes connections
		}
	}
	hadTime := len(traffic.Methods) > 0 || traffic.AgeMS > startOfNodes.Milliseconds()
	return hadTime && traffic.Connections == 0 && len(a.byLink()) > 0
}
