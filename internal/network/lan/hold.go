package lan

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
)

const (
	// maxHeld is the most bytes that the switch acknowledges for their receiver. The sender repeats the others. Linux ignores a segment whose
	// acknowledgement lags by more than a window, as the receiver's own would with a higher limit.
	maxHeld = 16 << 10
	// restOfRequest is how long a caller may pause within one request. See hear.
	restOfRequest = 100 * time.Millisecond
	// What the switch has acknowledged, it must deliver. If it cannot, it resets the connection.
	resendPause, maxResends = 200 * time.Millisecond, 150
)

// held is a connection of which one direction waits in the switch. The switch acknowledges its data, as the kernel of a slow receiver
// would. Otherwise the sender's kernel would not send the FIN by which a caller gives up.
type held struct {
	lan         *LAN
	strike      *trap.Strike
	way         flow
	first, next uint32  // the sequence numbers at the beginning and after the end of "frames"
	frames      []frame // in order
	overflow    frame   // the one that follows them, and is not acknowledged
	asked       time.Time
	shared      bool // the caller sends further requests although it still waits
	sends       int  // of "frames"; 0 while they wait
}

func (l *LAN) hold(s *trap.Strike, k flow, f frame) {
	h := &held{lan: l, strike: s, way: k, first: f.seq(), next: f.seq(), asked: time.Now()}
	h.shared = l.watcher.IsShared(l.watchedFlow(k))
	l.seize(k, h)
	h.take(k, f, nil)
	go func() {
		for <-s.Released(); h.deliver(); {
			time.Sleep(resendPause)
		}
	}()
}

func (h *held) take(k flow, f frame, moments []request.Moment) bool {
	ends := f.flags()&(fin|rst) != 0
	byCaller := (k == h.way) != h.strike.Then.AtReply()
	if byCaller && (ends || len(f.data()) > 0) && !h.repeats(k, f) {
		h.hear(ends, slices.ContainsFunc(moments, func(m request.Moment) bool { return !m.IsSecond }))
	}
	switch {
	case k != h.way:
		if f.flags()&rst != 0 || h.sends > 0 && int32(f.acked()-h.next) >= 0 {
			h.lan.letGo(k)
		}
		return false
	case h.sends > 0, f.span() == 0 && !ends, int32(f.seq()+f.span()-h.first) <= 0:
		return false
	case f.seq() == h.next:
		h.keep(f)
	}
	return true
}

// hear takes a sign of the caller. It has given up if it ends the connection, or goes on after a silence. But on a shared connection, a
// further request says nothing about the one that waits.
func (h *held) hear(ends, asks bool) {
	silence := time.Since(h.asked)
	h.asked = time.Now()
	h.shared = h.shared || (asks && silence < request.ShortestTimeout)
	if ends || (silence > restOfRequest && !h.shared) {
		h.strike.GiveUp()
	}
}

// repeats reports whether a segment of the caller may be a retransmission, or a part of a request that the switch has no room for.
func (h *held) repeats(k flow, f frame) bool {
	if k == h.way {
		return f.seq() != h.next || h.overflow != nil
	}
	return len(f.data()) > 0 && int32(f.seq()-h.frames[0].acked()) < 0
}

// keep takes the next segment. What that acknowledges is passed on, so the other direction still flows.
func (h *held) keep(f frame) {
	k := h.way
	if f.flags()&rst != 0 || h.next-h.first+f.span() > maxHeld {
		h.overflow = slices.Clone(f)
		return
	}
	h.frames, h.next = append(h.frames, slices.Clone(f)), h.next+f.span()
	h.lan.write(k.from, k.to, f.withoutData())
	h.lan.write(k.to, k.from, f.acknowledgement(f.acked(), 0, ""))
}

// deliver sends what has waited, and reports whether its receiver has yet to acknowledge it.
func (h *held) deliver() bool {
	l, k := h.lan, h.way
	l.mu.Lock()
	defer l.mu.Unlock()
	if h.sends++; l.closed || l.grips[k] != h {
		return false
	}
	if h.strike.Then == request.KillCallee || h.sends > maxResends {
		l.reset(k, h.frames[0])
		return false
	}
	for _, f := range append(slices.Clip(h.frames), h.overflow) {
		if f != nil {
			l.pass(k.from, k.to, slices.Clone(f))
		}
	}
	return true
}
