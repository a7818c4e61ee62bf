package protocol

import (
	"fmt"
	"slices"
)

// A node uses the latest configuration in its log, committed or not (§6). A truncation can remove uncommitted configurations,
// so the node also keeps the earlier ones, back to the one at its snapshot.

// indexedConfiguration is a configuration and the index of its entry, or of the snapshot that holds it; 0 for the one with
// which the cluster started.
type indexedConfiguration struct {
	index Index
	Configuration
}

// config returns the current configuration.
func (n *Node) config() Configuration {
	return n.configurations[len(n.configurations)-1].Configuration
}

// configIndex returns the index of the current configuration.
func (n *Node) configIndex() Index { return n.configurations[len(n.configurations)-1].index }

// baseConfiguration returns the configuration that a snapshot holds; if it holds none, the one with which the cluster
// started.
func (n *Node) baseConfiguration(snapshot SnapshotMeta) (indexedConfiguration, error) {
	if snapshot.Configuration == "" {
		return indexedConfiguration{Configuration: Bootstrap(n.opts.Members)}, nil
	}
	c, err := ParseConfiguration([]byte(snapshot.Configuration))
	return indexedConfiguration{index: snapshot.Index, Configuration: c}, err
}

// recoverConfigurations reads the configurations from the recovered snapshot and log.
func (n *Node) recoverConfigurations(state State) error {
	base, err := n.baseConfiguration(state.Snapshot)
	if err != nil {
		return fmt.Errorf("recovered snapshot at %v: %w", state.Snapshot.Position, err)
	}
	n.configurations = []indexedConfiguration{base}
	for _, e := range slices.Concat(state.Configurations, state.Entries) {
		if e.Kind != EntryConfiguration || e.Index <= state.Snapshot.Index {
			continue
		}
		c, err := ParseConfiguration(e.Data)
		if err != nil {
			return fmt.Errorf("recovered entry %v: %w", e.Position(), err)
		}
		n.configurations = append(n.configurations, indexedConfiguration{e.Index, c})
	}
	n.reconfigured()
	return nil
}

// useConfigurations activates the configurations in new entries. The caller must have validated them.
func (n *Node) useConfigurations(entries []Entry) {
	changed := false
	for _, e := range entries {
		if e.Kind != EntryConfiguration {
			continue
		}
		c, err := ParseConfiguration(e.Data)
		if err != nil {
			panic(fmt.Sprintf("entry %v was accepted with a bad configuration: %v", e.Position(), err))
		}
		n.configurations = append(n.configurations, indexedConfiguration{e.Index, c})
		changed = true
	}
	if changed {
		n.reconfigured()
	}
}

// truncateConfigurations goes back to the configuration before a truncated part of the log.
func (n *Node) truncateConfigurations(from Index) {
	first := slices.IndexFunc(n.configurations, func(c indexedConfiguration) bool { return c.index >= from })
	if first > 0 {
		n.configurations = n.configurations[:first:first]
		n.reconfigured()
	}
}

// compactConfigurations drops the configurations that were already replaced at the snapshot's index.
func (n *Node) compactConfigurations(snapshot Index) {
	for len(n.configurations) > 1 && n.configurations[1].index <= snapshot {
		n.configurations = n.configurations[1:]
	}
}

// configurationAt returns the encoded configuration at an index that is committed and not below the snapshot.
// It returns "" for the cluster's initial configuration.
func (n *Node) configurationAt(index Index) string {
	at := n.configurations[0]
	for _, c := range n.configurations[1:] {
		if c.index <= index {
			at = c
		}
	}
	if at.index == 0 {
		return ""
	}
	return string(at.Encode())
}

// reconfigured updates what depends on the current configuration.
func (n *Node) reconfigured() {
	for _, held := range n.configurations {
		n.lineage.advance(held.Configuration)
	}
	c := n.config()
	n.quorum = c.quorum()
	n.peers = slices.DeleteFunc(c.IDs(), func(id NodeID) bool { return id == n.opts.ID })
	n.emit(ConfigurationChanged{Term: n.hard.Term, Index: n.configIndex(), Configuration: c, Committed: n.configIndex() <= n.commitIndex})
	if n.role == Leader {
		n.trackPeers()
	}
}

// canCampaign reports whether this node may start an election: it is a voter, and the configuration does not name another data
// directory for it. Until the current configuration is known to be committed, voters of the previous one can campaign too: one of
// them might be the only node that can be elected (thesis §4.2.2).
func (n *Node) canCampaign() bool {
	if n.diskHangs() {
		return false // this node would be unable to save its own vote
	}
	for _, c := range slices.Backward(n.configurations) {
		m, _ := c.Member(n.opts.ID)
		if c.Votes(n.opts.ID) && (m.Directory == "" || m.Directory == n.opts.Identity.Directory) {
			return true
		}
		if c.index <= n.commitIndex {
			break
		}
	}
	return false
}
