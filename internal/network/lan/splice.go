package lan

import (
	"slices"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
)

// splice is a connection in which the switch has replaced requests and their replies by other bytes. From then on, its two sides count the
// bytes differently. The switch counts as the caller does: it changes the numbers of what comes from the callee, and of what goes there.
type splice struct {
	requests, replies uint32    // by how much the callee's numbers are greater
	exchange          *exchange // the one that is under way, or nil
}

// exchange is a request that the callee has got in place of the caller's. Its answer is hidden from the caller.
type exchange struct {
	request.Refusal
	strike  *trap.Strike
	request frame // the caller's
	answer  []byte
}

// splice gives the callee the bytes of a refusal in place of a segment.
func (l *LAN) splice(s *trap.Strike, r request.Refusal, k flow, f frame) {
	if l.splices[k] == nil {
		l.splices[k] = &splice{}
	}
	l.splices[k].exchange = &exchange{Refusal: r, strike: s, request: slices.Clone(f)}
	l.write(k.from, k.to, f.with(f.seq(), f.acked(), 0, r.Instead))
}

// asCalleeCounts returns a frame as its receiver must get it.
func (l *LAN) asCalleeCounts(from, to int, f frame) frame {
	if len(l.splices) == 0 || !f.isSegment() {
		return f
	}
	s := l.splices[flowOf(from, to, f)]
	if s == nil {
		return f
	}
	return slices.Clone(f).renumbered(f.seq()+s.requests, f.acked()+s.replies)
}

// respliced changes the numbers of a segment that a node has sent. It reports whether an exchange has taken the segment.
func (l *LAN) respliced(k flow, f frame) bool {
	if len(l.splices) == 0 {
		return false
	}
	if f.opens() { // the ports are used again
		delete(l.splices, k)
		delete(l.splices, k.opposite())
	}
	if s := l.splices[k]; s != nil {
		return l.meanwhile(s, k, f)
	}
	s := l.splices[k.opposite()]
	if s == nil {
		return false
	}
	f.renumbered(f.seq()-s.replies, f.acked()-s.requests)
	if s.exchange == nil {
		return false
	}
	l.answered(s, k, f)
	return true
}

// meanwhile drops what the caller sends during an exchange. Its kernel repeats that, unless it is a reset.
func (l *LAN) meanwhile(s *splice, k flow, f frame) bool {
	if s.exchange != nil && f.flags()&rst != 0 {
		l.breakOff(s, k)
		return false
	}
	return s.exchange != nil
}

// answered takes a segment of the callee during an exchange. After the whole answer, the caller gets its reply.
func (l *LAN) answered(s *splice, k flow, f frame) {
	x := s.exchange
	if f.flags()&(fin|rst) != 0 || len(x.answer) > request.MaxHead {
		l.breakOff(s, k.opposite())
		return
	}
	asked, first := x.request, x.request.acked()
	if len(f.data()) == 0 || f.seq() != first+uint32(len(x.answer)) {
		return
	}
	x.answer = append(x.answer, f.data()...)
	l.write(k.to, k.from, asked.with(asked.seq()+uint32(len(x.Instead)), f.seq()+f.span(), 0, ""))
	if !x.IsWhole(x.answer) {
		return
	}
	s.requests += uint32(len(x.Instead) - len(asked.data()))
	s.replies += uint32(len(x.answer) - len(x.Reply))
	s.exchange = nil
	reply := f.with(first, asked.seq()+uint32(len(asked.data())), 0, x.Reply)
	l.showSent(k.from, k.to, reply)
	l.write(k.from, k.to, reply)
	x.strike.Count()
	x.strike.Finish()
}

// breakOff ends a connection whose exchange cannot be finished.
func (l *LAN) breakOff(s *splice, requests flow) {
	x := s.exchange
	s.exchange = nil
	x.strike.Finish()
	l.seize(requests, broken{l})
	l.write(requests.to, requests.from, x.request.refusal())
	l.write(requests.from, requests.to, x.request.with(x.request.seq()+uint32(len(x.Instead)), 0, rst, ""))
}
