package kv

import (
	"context"
	"sync"

	"whitewater/pkg/raft/protocol"
)

// proposal is a command that this node has appended to its log as the leader.
type proposal struct {
	at      protocol.Position
	session uint64        // 0: none
	done    chan struct{} // closed when result or err is set
	result  Result
	err     error // errLost or errCovered
}

// proposals connects the entries being applied to the requests that wait for them. The replica's MaxPending limits the number of proposals.
type proposals struct {
	mu       sync.Mutex // guards waiting and inFlight; held during Replica.Propose
	waiting  map[protocol.Index]*proposal
	inFlight map[uint64]*proposal // by session: one at a time
}

func newProposals() proposals {
	return proposals{waiting: map[protocol.Index]*proposal{}, inFlight: map[uint64]*proposal{}}
}

// propose proposes a command. If another write of the session is in flight, it first waits for that one. It returns
// errInFlight if ctx ends or the client disconnects meanwhile.
func (p *proposals) propose(ctx context.Context, disconnected <-chan struct{}, replica Replica, session uint64, command []byte) (*proposal, error) {
	for {
		pending, earlier, err := p.try(replica, session, command)
		if earlier == nil {
			return pending, err
		}
		select {
		case <-earlier.done:
		case <-disconnected:
			return nil, errInFlight
		case <-ctx.Done():
			return nil, errInFlight
		}
	}
}

// try proposes a command, unless an earlier write of the session is in flight: then it returns that one. It holds the lock
// during Propose, so that the entry cannot be applied before the proposal is added to p.waiting.
func (p *proposals) try(replica Replica, session uint64, command []byte) (pending, earlier *proposal, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if session != 0 && p.inFlight[session] != nil {
		return nil, p.inFlight[session], nil
	}
	at, err := replica.Propose(command)
	if err != nil {
		return nil, nil, err
	}
	if old := p.waiting[at.Index]; old != nil { // another leader has overwritten its entry
		p.resolveLocked(old, Result{}, errLost)
	}
	pending = &proposal{at: at, session: session, done: make(chan struct{})}
	p.waiting[at.Index] = pending
	if session != 0 {
		p.inFlight[session] = pending
	}
	return pending, nil, nil
}

// applied resolves the proposal at an applied entry's index. If their terms differ, another leader has overwritten the
// proposal's entry.
func (p *proposals) applied(at protocol.Position, result Result) {
	p.mu.Lock()
	defer p.mu.Unlock()
	pending := p.waiting[at.Index]
	switch {
	case pending == nil:
	case pending.at.Term == at.Term:
		p.resolveLocked(pending, result, nil)
	default:
		p.resolveLocked(pending, Result{}, errLost)
	}
}

// lost resolves the proposals of terms in which this node no longer leads. Those up to the commit index stay, because they
// are about to be applied.
func (p *proposals) lost(term protocol.Term, leading bool, commit protocol.Index) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, pending := range p.waiting {
		if (pending.at.Term < term || pending.at.Term == term && !leading) && pending.at.Index > commit {
			p.resolveLocked(pending, Result{}, errLost)
		}
	}
}

// covered resolves the proposals up to the index of a restored snapshot. Their entries will not be applied.
func (p *proposals) covered(index protocol.Index) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, pending := range p.waiting {
		if pending.at.Index <= index {
			p.resolveLocked(pending, Result{}, errCovered)
		}
	}
}

func (p *proposals) resolveLocked(pending *proposal, result Result, err error) {
	delete(p.waiting, pending.at.Index)
	if p.inFlight[pending.session] == pending {
		delete(p.inFlight, pending.session)
	}
	pending.result, pending.err = result, err
	close(pending.done)
}
