package sim

import (
	"fmt"
	"slices"
	"strings"
)

// String describes the plan: one line for each fault, and one for all requests unless they are few.
func (p Plan) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "seed %d: %s, %s, %s, %v\n", p.Seed, counted(p.Nodes, "node"), counted(p.Spares, "spare"), counted(p.Clients, "client"), p.Duration)
	if set := p.settings(); len(set) > 0 {
		fmt.Fprintf(&b, "  %s\n", strings.Join(set, ", "))
	}
	if len(p.Requests) > fewRequests {
		fmt.Fprintf(&b, "  %s\n", p.requestsInShort())
	} else {
		for _, r := range p.Requests {
			fmt.Fprintf(&b, "  at %-10v client %d: %s k%d\n", r.At, r.Client, r.Kind, r.Key)
		}
	}
	for _, f := range p.Faults {
		fmt.Fprintf(&b, "  at %-10v %s\n", f.At, f)
	}
	for _, node := range p.Wiped {
		fmt.Fprintf(&b, "  at the end    %s loses its disk\n", nodeID(node))
	}
	return b.String()
}

// fewRequests is the largest number of requests that String lists one by one.
const fewRequests = 8

// counted returns "1 node" or "2 nodes". The simulator may import nothing of the harness, so it cannot use package phrase.
func counted[N int | int64 | uint64](n N, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// settings lists what differs from an ideal network, an instant disk and the default options.
func (p Plan) settings() []string {
	var set []string
	share := func(v float64, what string) {
		if v != 0 {
			set = append(set, fmt.Sprintf("%s %.3g%%", what, 100*v))
		}
	}
	say := func(say bool, format string, args ...any) {
		if say {
			set = append(set, fmt.Sprintf(format, args...))
		}
	}
	say(p.Network.Delay != 0, "messages take up to %v", p.Network.Delay)
	share(p.Network.Loss, "lost")
	share(p.Network.Duplicate, "twice")
	share(p.Network.Late, "late")
	share(p.Network.Move, "restarts with another address")
	say(p.Disk.Latency != 0, "syncs take up to %v", p.Disk.Latency)
	share(p.Disk.Stall, "stalled")
	t := p.Tuning
	say(t.SnapshotEntries != 0, "entries between snapshots: %d", t.SnapshotEntries)
	say(t.SnapshotBytes != 0, "a snapshot each %s", counted(t.SnapshotBytes, "byte"))
	say(t.SnapshotKeep != 0, "entries kept below a snapshot: %d", max(0, t.SnapshotKeep))
	say(t.ChunkBytes != 0, "chunks of %s", counted(t.ChunkBytes, "byte"))
	say(t.SegmentBytes != 0, "segments of %s", counted(t.SegmentBytes, "byte"))
	say(t.MaxBatch != 0, "batches of %d", t.MaxBatch)
	say(t.MaxPendingBytes != 0, "at most %s of proposals", counted(t.MaxPendingBytes, "byte"))
	say(t.LogMemoryBytes != 0, "%s of the log in memory", counted(t.LogMemoryBytes, "byte"))
	say(t.MinFreeBytes != 0, "%s kept free", counted(t.MinFreeBytes, "byte"))
	say(t.MaxInflight != 0, "batches in flight: %d", t.MaxInflight)
	say(t.SnapshotSenders != 0, "snapshots sent at once: %d", t.SnapshotSenders)
	say(t.ApplyLatency != 0, "applying takes up to %v", t.ApplyLatency)
	say(t.ApplyBatch != 0, "entries applied at once: %d", t.ApplyBatch)
	say(t.LeaseReads, "reads by lease")
	say(t.DisablePreVote, "no pre-vote")
	say(p.Broken, "other nodes keep some links to the healed majority")
	return set
}

// requestsInShort counts requests by kind.
func (p Plan) requestsInShort() string {
	count, keys := map[OperationKind]int{}, map[int]bool{}
	for _, r := range p.Requests {
		count[r.Kind]++
		keys[r.Key] = true
	}
	var kinds []string
	for kind, n := range count {
		kinds = append(kinds, fmt.Sprintf("%d %s", n, kind))
	}
	slices.Sort(kinds)
	first, last := p.Requests[0].At, p.Requests[len(p.Requests)-1].At
	return fmt.Sprintf("%s from %v to %v on %s: %s", counted(len(p.Requests), "request"), first, last, counted(len(keys), "key"), strings.Join(kinds, ", "))
}

// String says what the fault does.
func (f Fault) String() string {
	text := string(f.Kind)
	switch f.Kind {
	case Cut, OneWay:
		text += fmt.Sprintf(" %s %s", f.Target, f.Other)
	case Transfer:
		text += fmt.Sprintf(" to %s", f.Other)
	case Remove:
		text += " " + f.Other.String()
	case Split, Members:
		text += fmt.Sprintf(" (pick %d)", f.Pick)
	case Bridge, FillDisk:
		text += fmt.Sprintf(" %s (pick %d)", f.Target, f.Pick)
	default:
		text += " " + f.Target.String()
	}
	if f.Step != 0 && (f.Kind == Kill || f.Kind == Power) {
		text += fmt.Sprintf(", at change %d of its disk", f.Step)
	}
	if f.For != 0 {
		text += fmt.Sprintf(" for %v", f.For)
	}
	return text
}

// String names the node, as traces do.
func (t Target) String() string {
	if t.Leader {
		return "the leader"
	}
	return fmt.Sprintf("n%d", t.Node+1)
}
