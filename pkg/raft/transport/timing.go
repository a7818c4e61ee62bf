package transport

import (
	"time"

	"whitewater/pkg/raft/protocol"
)

// Timing has the settings that all members of a cluster should share. The zero value means that they are not known.
type Timing struct {
	ElectionTimeout   time.Duration
	HeartbeatInterval time.Duration
	LeaseReads        bool
}

// leaseMode is the value of Header.ReadMode for Timing.LeaseReads.
const leaseMode = "lease"

func (t Timing) readMode() string {
	if t.LeaseReads {
		return leaseMode
	}
	return "read-index"
}

// setTiming puts the sender's timing into a header.
func (h *Header) setTiming(t Timing) {
	if t == (Timing{}) {
		return
	}
	h.ElectionTimeout = uint64(t.ElectionTimeout)
	h.HeartbeatInterval = uint64(t.HeartbeatInterval)
	h.ReadMode = t.readMode()
}

// timing returns the sender's timing. Older releases send none.
func (h *Header) timing() Timing {
	return Timing{
		ElectionTimeout:   time.Duration(h.ElectionTimeout),
		HeartbeatInterval: time.Duration(h.HeartbeatInterval),
		LeaseReads:        h.ReadMode == leaseMode,
	}
}

// compareTiming logs when a member's requests begin to show another timing than this node's, and when they show the same again.
func (t *Transport) compareTiming(h *Header) {
	own := t.opts.Timing
	theirs := h.timing()
	if own == (Timing{}) || theirs == (Timing{}) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	_, member := t.members[h.From]
	logged, differed := t.timings[h.From]
	switch {
	case !member || theirs == logged:
	case theirs != own:
		t.timings[h.From] = theirs
		t.logOtherTiming(h.From, theirs)
	case differed:
		delete(t.timings, h.From)
		t.opts.Logger.Info("peer has the same timing again", "peer", string(h.From))
	}
}

// logOtherTiming logs each flag that differs.
func (t *Transport) logOtherTiming(peer protocol.NodeID, theirs Timing) {
	own := t.opts.Timing
	leases := own.LeaseReads || theirs.LeaseReads
	for _, flag := range []struct {
		name        string
		here, there string
		staleReads  bool
	}{
		{"--election-timeout", own.ElectionTimeout.String(), theirs.ElectionTimeout.String(), leases},
		{"--heartbeat-interval", own.HeartbeatInterval.String(), theirs.HeartbeatInterval.String(), false},
		{"--read-mode", own.readMode(), theirs.readMode(), leases},
	} {
		if flag.here == flag.there {
			continue
		}
		text := "peer has another " + flag.name
		if flag.staleReads {
			text += ", so reads by lease can be stale"
		}
		t.opts.Logger.Warn(text+": give all nodes the same value", "peer", string(peer), "here", flag.here, "there", flag.there)
	}
}
