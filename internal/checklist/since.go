package checklist

import (
	"cmp"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/secret"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
)

// This file takes over from an earlier list, and leaves a memory for the next.

// earlier returns an empty memory if there is no earlier list.
func (l *List) earlier() *memory.Memory { return cmp.Or(l.o.Since, &memory.Memory{}) }

func (l *List) withPast(f listed.Fault) listed.Fault {
	if l.o.Since == nil {
		return f
	}
	return l.o.Since.Recall(f, l.suite)
}

// earlierFollowUps returns those with a finding, as far as this list has the link of the fault that brings them out, and may lose requests.
func (l *List) earlierFollowUps() []listed.Fault {
	return slices.DeleteFunc(l.earlier().FollowUps(), func(f listed.Fault) bool {
		isAtItsCause := func(other listed.Fault) bool { return other.Template == f.Template && other.LeavesAs(*f.After) }
		return !slices.ContainsFunc(l.draft.faults, isAtItsCause) || !l.c.Repertoire.Draws(f.Aim.Then)
	})
}

// learnsAllTests reports whether the survey also runs those tests alone that an earlier list knows. One of them may send other values now,
// so a whole list does, or its last shard.
func (l *List) learnsAllTests() bool {
	return !l.o.IsShort && l.c.Folder.Manifest.IsLastShard()
}

// share returns a function that reports whether a fault belongs to this shard. An earlier list knows their costs.
func (l *List) share() func(listed.Fault) bool {
	m := l.c.Folder.Manifest
	byCost := l.earlier().Divide(m.Shards, !l.o.IsShort)
	return func(f listed.Fault) bool {
		hash := fnv.New32a()
		hash.Write([]byte(f.Name()))
		byName := int(hash.Sum32()%uint32(m.Shards)) + 1
		return cmp.Or(byCost[memory.KeyOf(f.Name())], byName) == m.Shard
	}
}

// since returns nil if there is no earlier list.
func (l *List) since(entries []listed.Result) *campaign.Since {
	if l.o.Since == nil {
		return nil
	}
	s := &campaign.Since{HasUnblamed: l.o.Since.HasUnblamed}
	for _, e := range entries {
		switch {
		case slices.ContainsFunc(e.Pasts, listed.Past.IsFinding):
			s.Findings++
		case e.IsOwed():
			s.Changed++
		}
	}
	return s
}

// beginMemory keeps the faults that this list lacks, because a short list or one with fewer kinds may only not get to them. It cannot tell
// which of them a change concerns. Those that it has are replaced as it is saved.
func (l *List) beginMemory() {
	earlier := l.earlier()
	l.memory = memory.New(l.c.Folder.Manifest.System)
	l.memory.Suite = l.suite
	maps.Copy(l.memory.Faults, earlier.Faults)
	if earlier.HasUnblamed || (len(l.c.Repertoire.Without) > 0 && !earlier.Suite.Equals(l.suite)) {
		l.memory.ChangeAll()
	}
}

func (l *List) saveMemory(list campaignfolder.Checklist) error {
	if l.isBrief {
		return nil
	}
	m, hider := l.c.Folder.Manifest, secret.New(l.c.Repertoire.System.Secrets)
	results := slices.Clone(list.Entries)
	for _, f := range list.Others {
		results = append(results, listed.Result{Fault: f})
	}
	var faults []listed.Fault
	for _, r := range results {
		l.memory.Note(r, m.Started, l.costOf(r), hider.Hide)
		faults = append(faults, r.Fault)
	}
	if list.Unfinished() == 0 && len(l.c.Repertoire.Without) == 0 {
		l.memory.KeepOnly(faults)
	}
	return l.c.Folder.SaveMemory(l.memory)
}

// costOf returns how long all attempts of a fault take, going by those that have been made.
func (l *List) costOf(r listed.Result) time.Duration {
	timing := l.terms().Timing
	var cost time.Duration
	for _, a := range r.Attempts {
		cost += findings.Seconds(a.Seconds)
	}
	if r.NeedsNewSystem() {
		cost += timing.NewSystem()
	}
	if len(r.Picks) > 0 {
		timing.Suite = cmp.Or(timing.OneTest, timing.Suite)
	}
	return cost + time.Duration(max(len(r.Left), 1-len(r.Attempts)))*timing.Cost(r.Fault)
}
