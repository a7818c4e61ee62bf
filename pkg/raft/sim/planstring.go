package sim

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

// String describes the plan: one line for each fault, and one for all requests unless they are few.
func (p Plan) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "seed %d: %s, %s, %s, %v\n",
		p.Seed, plural.Count(p.Nodes, "node"), plural.Count(p.Spares, "spare"), plural.Count(p.Clients, "client"), p.Duration)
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
	if p.MorePeers != "" {
		fmt.Fprintf(&b, "  at the end    new nodes name more peers (%s)\n", p.MorePeers)
	}
	return b.String()
}

// fewRequests is the largest number of requests that String lists one by one.
const fewRequests = 8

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
	say(t.SnapshotEntries != 0, "a snapshot each %s", plural.Count(t.SnapshotEntries, "entry"))
	say(t.SnapshotBytes != 0, "a snapshot each %s", plural.Count(t.SnapshotBytes, "byte"))
	say(t.SnapshotKeep != 0, "%s kept below it", plural.Count(max(0, t.SnapshotKeep), "entry"))
	say(t.ChunkBytes != 0, "chunks of %s", plural.Count(t.ChunkBytes, "byte"))
	say(t.SegmentBytes != 0, "segments of %s", plural.Count(t.SegmentBytes, "byte"))
	say(t.MaxBatch != 0, "batches of %d", t.MaxBatch)
	say(t.MaxPendingBytes != 0, "at most %s of proposals", plural.Count(t.MaxPendingBytes, "byte"))
	say(t.LogMemoryBytes != 0, "%s of the log in memory", plural.Count(t.LogMemoryBytes, "byte"))
	say(t.MinFreeBytes != 0, "%s kept free", plural.Count(t.MinFreeBytes, "byte"))
	say(t.MaxInflight != 0, "%s in flight", plural.Count(t.MaxInflight, "batch"))
	say(t.SnapshotSenders != 0, "%s sent at once", plural.Count(t.SnapshotSenders, "snapshot"))
	say(t.ApplyLatency != 0, "applying takes up to %v", t.ApplyLatency)
	say(t.ApplyBatch != 0, "%s applied at once", plural.Count(t.ApplyBatch, "entry"))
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
	return fmt.Sprintf("%s from %v to %v on %s: %s", plural.Count(len(p.Requests), "request"), first, last, plural.Count(len(keys), "key"), strings.Join(kinds, ", "))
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
