package system

import (
	"fmt"
	"maps"
	"slices"

	"whitewater/examples"
)

// MaxMachines was the limit for nodes that have machines in release 6b66484d.
//
// Deprecated: Use [MachineLimit].
const MaxMachines = 32

// IsRaftnode reports whether the nodes write Raft's events.
//
// Deprecated: Ask [System.Has] for the ability that you need.
func (s *System) IsRaftnode() bool { return s.Has(EventLog) }

// OrDefault returns s or, if s is nil, the only system that release 1ab35f1 could test.
func (s *System) OrDefault() *System {
	if s != nil {
		return s
	}
	const name = "raftnode.yaml"
	text, err := examples.Files.ReadFile(name)
	if err == nil {
		s, err = Parse(name, text)
	}
	if err != nil {
		panic(fmt.Sprintf("system: %v", err)) // the file is embedded, and tested
	}
	return s
}

// upgrade completes a file that was written for release e5366d0a. There, the key `events` implied raftnode's timers and API.
func (s *System) upgrade() {
	if !s.Has(EventLog) || s.Failover != 0 || s.Actions != nil {
		return
	}
	now := (*System)(nil).OrDefault()
	s.Failover, s.StableLeader, s.Timers, s.Actions = now.Failover, now.StableLeader, now.Timers, now.Actions
	if s.Lists == nil {
		s.Lists = map[string]List{}
	}
	for name, list := range now.Lists {
		if list.Of == ofAdded || list.Of == ofRemoved {
			s.Lists[name] = list
		}
	}
	s.Up = Up{Spares: now.Up.Spares, Ports: now.Up.Ports, Ready: s.Client.URL + "/readyz"}
	maps.DeleteFunc(s.Up.Ports, func(name string, _ int) bool { return !slices.Contains(s.Ports, name) })
}

// IsRelayed reports whether the harness itself carries the messages of the nodes, so that none can bypass the proxy.
//
// Deprecated: Use [System.Traits].
func (s *System) IsRelayed() bool { return s.Traits().Piped }
