package scenario

import (
	"slices"

	"whitewater/pkg/harness/system"
)

// need is something that a scenario requires of a system. Its text completes "SYSTEM does not have …".
type need string

const (
	needLeader    need = "the leader (status: leader)"
	needTerm      need = "terms (status: term)"
	needCommit    need = "the commit index (status: commit)"
	needMessages  need = "messages between nodes that the proxy understands (protocol: msgpack-rpc)"
	needEvents    need = "raftnode's events and API"
	needFlags     need = "flags and planted bugs of raftnode"
	needQuorum    need = "leaders that step down without a majority (check_quorum)"
	needSnapshots need = "a setting for the time between snapshots (snapshots)"
	needReceiving need = "a file that shows a snapshot on its way (receiving)"
	needPeers     need = "nodes that call each other (peer)"
	needDisk      need = "nodes that keep their data on disk (volatile: false)"
)

// needing is an action that does not work with every system.
type needing interface{ needs() []need }

// Missing returns what the scenario needs and the system does not have. nil: the scenario can run.
func (s *Scenario) Missing(sys *system.System) []string {
	has := map[need]bool{
		needLeader: sys.ShowsLeader(), needTerm: sys.ShowsTerm(), needCommit: sys.ShowsCommit(), needMessages: sys.Protocol != "",
		needEvents: sys.Events.File != "", needFlags: sys.Flags, needPeers: len(sys.Peer) > 0, needQuorum: sys.CheckQuorum, needSnapshots: len(sys.Snapshots) > 0,
		needDisk: !sys.Volatile, needReceiving: sys.Receiving != "",
	}
	var missing []string
	for _, n := range s.needs() {
		if !has[n] && !slices.Contains(missing, string(n)) {
			missing = append(missing, string(n))
		}
	}
	return missing
}

func (s *Scenario) needs() []need {
	var all []need
	if len(s.Cluster.Flags) > 0 || s.Cluster.Mutant != "" {
		all = append(all, needFlags)
	}
	if s.Cluster.Nodes > 1 {
		all = append(all, needPeers)
	}
	if s.CheckQuorum {
		all = append(all, needQuorum)
	}
	if s.Cluster.Snapshots > 0 {
		all = append(all, needSnapshots)
	}
	if s.Cluster.Spares > 0 {
		all = append(all, needEvents)
	}
	if s.Expect.Elections != nil {
		all = append(all, needLeader)
	}
	for i := range s.Timeline {
		st := &s.Timeline[i]
		if n, ok := st.action.(needing); ok {
			all = append(all, n.needs()...)
		}
		for effect := range st.Effect {
			all = append(all, map[string][]need{effectLeaders: {needLeader}, effectTerms: {needTerm}, effectLost: {needLeader, needTerm}}[effect]...)
		}
	}
	return all
}

func (s Selector) needs() []need {
	var all []need
	if s.needsLeader() {
		all = append(all, needLeader)
	}
	if s.names(targetMinority, targetMajority) {
		all = append(all, needPeers)
	}
	return all
}

func (*members) needs() []need      { return []need{needEvents} }
func (*transfer) needs() []need     { return []need{needEvents} }
func (*snapshot) needs() []need     { return []need{needEvents} }
func (*fill) needs() []need         { return []need{needEvents} }
func (*wipe) needs() []need         { return []need{needEvents} }
func (*start) needs() []need        { return []need{needEvents} }
func (k *kill) needs() []need       { return append(k.Selector.needs(), needDisk) }
func (s *stop) needs() []need       { return append(s.Selector.needs(), needDisk) }
func (p *power) needs() []need      { return append(p.Selector.needs(), needDisk) }
func (s *syncDisks) needs() []need  { return append(s.Selector.needs(), needDisk) }
func (s *restart) needs() []need    { return append(s.Selector.needs(), needDisk) }
func (d *disk) needs() []need       { return append(d.Of.needs(), needDisk) }
func (*messageFault) needs() []need { return []need{needMessages} }
func (*preset) needs() []need       { return []need{needMessages} }
func (*trigger) needs() []need      { return []need{needMessages} }
func (c *clock) needs() []need      { return c.Nodes.needs() }
func (p *pin) needs() []need        { return p.Node.needs() }
func (t *toxic) needs() []need {
	return slices.Concat([]need{needPeers}, t.From.needs(), t.To.needs(), t.Of.needs())
}

func (c *reset) needs() []need { return slices.Concat([]need{needPeers}, c.From.needs(), c.To.needs()) }

func (p *partition) needs() []need {
	all := append([]need{needPeers}, p.Nodes.needs()...)
	for _, g := range p.Groups {
		all = append(all, g.needs()...)
	}
	return all
}

func (a *await) needs() []need {
	var all []need
	for _, c := range []struct {
		given bool
		need  need
	}{
		{a.Fired != "", needMessages},
		{a.Receiving.given(), needReceiving},
		{a.Terms > 0 || a.LostTerms > 0 || a.Quiet > 0, needTerm},
		{a.Leader.given() || a.Elected.given() || a.NotLeader.given() || a.LostTerms > 0 || a.Quiet > 0, needLeader},
		{a.Commits > 0 || a.CaughtUp.given(), needCommit},
		{
			a.Campaigning.given() || a.Truncated.given() || a.Tail.Of.given() || a.Behind.Of.given() || a.Compacted.Of.given() ||
				a.Snapshot.given() || a.Installed.given() || a.Voters.given(), needEvents,
		},
	} {
		if c.given {
			all = append(all, c.need)
		}
	}
	return all
}
