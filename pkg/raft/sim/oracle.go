package sim

import (
	"cmp"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// oracle checks each step in constant time against tables of everything that happened before. Votes and acknowledgements are
// kept by data directory, so that a replaced disk has none.
type oracle struct {
	r *run

	leaders     map[protocol.Term]protocol.NodeID
	candidates  map[protocol.Term]protocol.NodeID // a node that started an election in this term
	entries     map[protocol.Position]entryRecord
	committed   []protocol.Entry // committed[i] is the entry with index i+1
	commitTerms []protocol.Term  // commitTerms[i] is the term of the first node to commit committed[i]
	directory   map[string]*promised
	acks        map[ackKey]protocol.Index // highest index acknowledged to the leader of a term

	effects map[effectKey]Effect    // operations that took effect
	at      []effectAt              // at[i] is the effect of the entry with index i+1
	digests map[protocol.Index]seen // digest of the state after an index

	beats map[[2]protocol.NodeID]*beats
}

type entryRecord struct {
	protocol.Entry
	checksum uint32
	before   protocol.Term // term of the previous entry
}

// promised is what a node with this data directory has sent to others.
type promised struct {
	term  protocol.Term
	votes map[protocol.Term]protocol.NodeID
	voted protocol.Term     // the highest term in votes
	acked protocol.Position // highest entry acknowledged; a later leader may have replaced it
}

type ackKey struct {
	directory string
	term      protocol.Term
}

type effectKey struct {
	client string
	number uint64
}

type effectAt struct {
	known  bool
	effect Effect
}

type seen struct {
	digest uint64
	by     protocol.NodeID
}

func newOracle(r *run) oracle {
	return oracle{
		r: r, leaders: map[protocol.Term]protocol.NodeID{}, candidates: map[protocol.Term]protocol.NodeID{}, entries: map[protocol.Position]entryRecord{},
		directory: map[string]*promised{}, acks: map[ackKey]protocol.Index{}, effects: map[effectKey]Effect{},
		digests: map[protocol.Index]seen{}, beats: map[[2]protocol.NodeID]*beats{},
	}
}

func (o *oracle) of(s *server) *promised {
	w := o.directory[s.directory]
	if w == nil {
		w = &promised{votes: map[protocol.Term]protocol.NodeID{}}
		o.directory[s.directory] = w
	}
	return w
}

// stepped checks what an input did to a node's state.
func (o *oracle) stepped(s *server, before protocol.Checkpoint) {
	o.r.events++
	if err := s.Check(before); err != nil {
		o.r.broken(checkOf(err), "%s: %s", s.id, strings.TrimPrefix(err.Error(), panicCheck(err)+": "))
	}
	o.r.digest.add(uint64(o.r.now), uint64(s.index), uint64(s.Term()), uint64(s.Role()), uint64(s.CommitIndex()))
}

// checkOf returns the check that a broken invariant of a node belongs to.
func checkOf(err error) string {
	text := err.Error()
	for _, moved := range []struct{ says, check string }{
		{"term fell", TermMonotonic}, {"voted for", VoteOnce}, {"fell from", CommitMonotonic},
	} {
		if strings.Contains(text, moved.says) {
			return moved.check
		}
	}
	return panicCheck(text)
}

// recovered checks what a data directory holds when it is opened.
func (o *oracle) recovered(s *server, found protocol.State) {
	w := o.of(s)
	last := found.Last()
	switch {
	case found.Term < w.term:
		o.r.broken(Durability, "%s starts in term %d, but was in term %d before", s.id, found.Term, w.term)
	case w.voted == found.Term && w.voted > 0 && found.VotedFor != w.votes[w.voted]:
		o.r.broken(Durability, "%s starts with a vote for %q in term %d, but had voted for %s", s.id, found.VotedFor, found.Term, w.votes[w.voted])
	case last.Index < w.acked.Index:
		o.r.broken(Durability, "%s starts with a log that ends at %v, but had acknowledged %v", s.id, last, w.acked)
	case w.acked.Index > found.Compacted.Index:
		if at := positionIn(found, w.acked.Index); at != w.acked {
			o.r.broken(Durability, "%s starts with %v, but had acknowledged %v", s.id, at, w.acked)
		}
	}
	for _, e := range found.Entries {
		if seen, ok := o.entries[e.Position()]; ok && seen.checksum != e.Checksum() {
			o.r.broken(Durability, "%s starts with an entry %v that differs from what was written", s.id, e.Position())
		}
	}
	w.term = max(w.term, found.Term)
}

// positionIn returns the position at an index of a recovered log.
func positionIn(found protocol.State, index protocol.Index) protocol.Position {
	for _, last := range found.Older {
		if index <= last.Index {
			return protocol.Position{Term: last.Term, Index: index}
		}
	}
	return found.Entries[index-found.Entries[0].Index].Position()
}

// issued checks what a node writes to its disk. That covers every entry of every log.
func (o *oracle) issued(s *server, p protocol.Persist) {
	w := o.of(s)
	if !p.Install.IsZero() {
		w.acked = protocol.Position{}
	}
	if len(p.Entries) == 0 {
		return
	}
	before := p.Entries[0].Index - 1
	term, known := s.TermAt(before)
	if w.acked.Index > before {
		w.acked = protocol.Position{Index: before, Term: term}
	}
	for _, e := range p.Entries {
		o.r.digest.add(uint64(e.Index), uint64(e.Term))
		record := entryRecord{e, e.Checksum(), term}
		switch other, ok := o.entries[e.Position()]; {
		case !known:
		case !ok:
			o.entries[e.Position()] = record
		case other.checksum != record.checksum || other.before != record.before:
			o.r.broken(LogMatching, "%s has an entry %v that differs from another node's, or the entry before it does", s.id, e.Position())
		}
		term, known = e.Term, true
	}
}

// sends checks what a message says about its sender.
func (o *oracle) sends(s *server, m protocol.Message) {
	w := o.of(s)
	if term := termOf(m.Body); term > w.term {
		w.term = term
	}
	switch b := m.Body.(type) {
	case protocol.RequestVoteRequest:
		if !b.PreVote {
			o.votes(s, b.Term, s.id)
		}
	case protocol.AppendEntriesRequest:
		if len(b.Entries) == 0 {
			o.heartbeat(m.From, m.To)
		}
	}
	if !protocol.IsReply(m.Body) || !accepted(m.Body) {
		return
	}
	p := s.pending[m.RequestID].promise
	if p.vote {
		o.votes(s, p.term, p.to)
		return
	}
	o.acknowledges(s, p.term, p.index)
}

// votes checks a vote.
func (o *oracle) votes(s *server, term protocol.Term, candidate protocol.NodeID) {
	w := o.of(s)
	if other, ok := w.votes[term]; ok && other != candidate {
		o.r.broken(VoteOnce, "%s votes for %s, but had voted for %s in term %d", s.id, candidate, other, term)
	}
	w.votes[term] = candidate
	w.voted = max(w.voted, term)
}

// acknowledges notes that the log of s is durable up to index, and matches the log of this term's leader that far.
func (o *oracle) acknowledges(s *server, term protocol.Term, index protocol.Index) {
	key := ackKey{s.directory, term}
	o.acks[key] = max(o.acks[key], index)
	w := o.of(s)
	if s.Term() != term {
		return // a later leader may have replaced these entries
	}
	if at, ok := s.TermAt(index); ok && index > w.acked.Index {
		w.acked = protocol.Position{Index: index, Term: at}
	}
}

// answered checks that a node has adopted the term of a reply. Replies from a wrong data directory are ignored.
func (o *oracle) answered(s *server, m protocol.Message) {
	if member, _ := s.before.Member(m.From); member.Directory != "" && member.Directory != cmp.Or(m.FromDirectory, o.r.byID[m.From].directory) {
		return
	}
	if term := termOf(m.Body); s.up && term > s.Term() {
		o.r.broken(TermAdopted, "%s received term %d from %s and stays in term %d", s.id, term, m.From, s.Term())
	}
}

// stopped adds the stop to the digest. It keeps the node's votes and acknowledgements, because they must outlive the process.
func (o *oracle) stopped(s *server) { o.r.digest.add(uint64(o.r.now), uint64(s.index)) }

// leaderElected checks a new leader.
func (o *oracle) leaderElected(s *server, term protocol.Term) {
	o.r.counts["elections"]++
	if other, ok := o.leaders[term]; ok && other != s.id {
		o.r.broken(ElectionSafety, "%s and %s both lead term %d", other, s.id, term)
	}
	o.leaders[term] = s.id
	// If the votes arrive late, a higher term may have committed entries already. This leader need not have those.
	earlier := len(o.committed)
	for earlier > 0 && o.commitTerms[earlier-1] >= term {
		earlier--
	}
	if earlier == 0 {
		return
	}
	last := o.committed[earlier-1]
	if held, ok := s.TermAt(last.Index); ok && held != last.Term || !ok && s.Snapshot().Index < last.Index {
		o.r.broken(LeaderCompleteness, "%s leads term %d without %v, which is committed", s.id, term, last.Position())
	}
}

// commits checks what a node considers committed.
func (o *oracle) commits(s *server, e protocol.EntriesCommitted) {
	entries := e.Entries
	if older := int(e.Last.Index-e.First) + 1 - len(entries); e.First > 0 && older > 0 { // the node does not have them in memory
		entries = nil
		for i := range protocol.Index(older) {
			term, _ := s.TermAt(e.First + i)
			entries = append(entries, o.entries[protocol.Position{Term: term, Index: e.First + i}].Entry)
		}
		entries = append(entries, e.Entries...)
	}
	for _, entry := range entries {
		switch known := protocol.Index(len(o.committed)); {
		case entry.Index == known+1:
			o.committed, o.commitTerms = append(o.committed, entry), append(o.commitTerms, e.Term)
			o.r.counts["commits"]++
		case entry.Index > known+1:
			o.r.broken(StateMachineSafety, "%s commits %v, but no node has committed %d", s.id, entry.Position(), known+1)
			return
		default:
			if other := o.committed[entry.Index-1]; other.Term != entry.Term || other.Checksum() != entry.Checksum() {
				o.r.broken(StateMachineSafety, "%s commits %v where %v is committed", s.id, entry.Position(), other.Position())
				return
			}
		}
	}
	if last := entries[len(entries)-1]; e.Role == protocol.Leader {
		o.committedByMajority(s, e.Term, last)
	}
}

// committedByMajority checks that a majority has acknowledged what a leader commits.
func (o *oracle) committedByMajority(s *server, term protocol.Term, last protocol.Entry) {
	if last.Term != term {
		o.r.broken(LeaderCompleteness, "%s commits %v by counting in term %d", s.id, last.Position(), term)
	}
	holds := func(c protocol.Configuration) bool {
		return c.Decides(func(id protocol.NodeID) bool {
			m, _ := c.Member(id)
			if m.Directory == "" {
				m.Directory = o.r.byID[id].directory
			}
			return o.acks[ackKey{m.Directory, term}] >= last.Index
		})
	}
	if !holds(s.before) && !holds(s.Configuration()) { // the commit may have started the next configuration
		o.r.broken(CommitMajority, "%s commits %v in term %d, but no majority of %v has acknowledged it", s.id, last.Position(), term, s.before)
	}
}

// beats are the times of the last heartbeats on a link.
type beats struct {
	times [maxBeats]time.Duration
	next  int
	count int
}

// maxBeats is the maximum number of heartbeats per second on one link.
const maxBeats = 10

func (o *oracle) heartbeat(from, to protocol.NodeID) {
	link := [2]protocol.NodeID{from, to}
	b := o.beats[link]
	if b == nil {
		b = &beats{}
		o.beats[link] = b
	}
	if b.count >= maxBeats && o.r.now-b.times[b.next] < time.Second {
		o.r.broken(HeartbeatLimit, "%s sends %s %d heartbeats within %v", from, to, maxBeats+1, o.r.now-b.times[b.next])
	}
	b.times[b.next] = o.r.now
	b.next = (b.next + 1) % maxBeats
	b.count++
	o.r.counts["heartbeats"]++
}
