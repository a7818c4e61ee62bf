package protocol

// Load asks for entries that have left memory and are needed again: by a follower that is far behind, or by the state machine
// after a restart.
type Load struct {
	Peer  NodeID // the follower that needs the entries; empty: the state machine
	First Index
	Bytes int // how much data to read at once
}

// NextLoad returns which entries the caller must read from storage next. Report them with Loaded. ok is false if all entries
// that are needed are in memory.
func (n *Node) NextLoad() (load Load, ok bool) {
	next := n.lastApplied + 1
	if n.restore.Index < next && next <= n.appliable() && n.log.leftMemory(next) && after(n.loaded, next) == nil {
		return Load{First: next, Bytes: n.opts.MaxBatchBytes}, true
	}
	var chosen *progress
	for peer, p := range n.progress {
		if p.state == StateSnapshot || p.replaced || !n.log.leftMemory(p.next) || after(p.loaded, p.next) != nil {
			continue
		}
		// The follower that has waited longest comes first, so that a fast follower cannot take all disk reads.
		if chosen == nil || p.lastLoad < chosen.lastLoad || p.lastLoad == chosen.lastLoad && peer < load.Peer {
			chosen, load = p, Load{Peer: peer, First: p.next, Bytes: n.opts.MaxBatchBytes}
		}
	}
	return load, chosen != nil
}

// Loaded gives the node the entries that storage read, starting at load.First. entries is empty if they are no longer on disk. The log
// may have changed meanwhile, so the node keeps only the entries that are still in the log.
func (n *Node) Loaded(load Load, entries []Entry) Output {
	for len(entries) > 0 {
		last := entries[len(entries)-1]
		if term, ok := n.log.term(last.Index); ok && term == last.Term {
			break // all before it match too
		}
		entries = entries[:len(entries)-1]
	}
	if load.Peer == "" {
		committed := max(0, int(n.appliable())-int(load.First)+1) // later entries may be replaced before they are applied
		n.loaded = entries[:min(committed, len(entries))]
	} else if p := n.progress[load.Peer]; p != nil {
		n.loads++
		p.loaded, p.lastLoad = entries, n.loads
	}
	return n.take()
}

// after returns the entries from i on, or nil if they do not contain i.
func after(entries []Entry, i Index) []Entry {
	if len(entries) == 0 || i < entries[0].Index || i > entries[len(entries)-1].Index {
		return nil
	}
	return entries[i-entries[0].Index:]
}

// appliable returns the highest index that the state machine may execute: it is committed and durable here.
func (n *Node) appliable() Index { return min(n.commitIndex, n.disk.durable) }

// nextFor returns the entries starting at p.next, as far as they are in memory.
func (n *Node) nextFor(p *progress) []Entry {
	if n.log.leftMemory(p.next) {
		return after(p.loaded, p.next)
	}
	p.loaded = nil
	return n.log.slice(p.next, n.log.last().Index)
}
