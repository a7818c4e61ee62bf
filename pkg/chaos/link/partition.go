package link

import (
	"errors"

	"whitewater/pkg/wire"
)

// How a partition cuts a connection of protocol MsgpackRPC: frames of a cut direction are read and dropped. If one side closes, the other
// side sees that only after the partition heals. For protocol Bytes, see byteFlow.isHeld.

// errPeerGone ends a connection when a partition heals, if one side went away during the partition.
var errPeerGone = errors.New("one end went away during a partition")

// cutNow reports whether the current policy cuts this direction. The policy that currentPolicy returned last can be older.
func (p *pump) cutNow() bool { return p.conn.link.policy().cuts(p.dir) }

// passes reports whether a new frame may be written now.
func (f *frameFlow) passes() (bool, error) {
	policy := f.conn.link.policy()
	if policy == nil {
		return false, errConnClosed
	}
	return !policy.cuts(f.dir) && !f.peerGone, nil
}

// lose drops a frame because of a partition. call is its entry in the table of calls; 0: none.
func (f *frameFlow) lose(call uint32) {
	f.conn.calls.end(call)
	f.countLost()
}

// countLost counts a frame that a partition loses.
func (f *frameFlow) countLost() {
	kind := wire.Request
	if f.dir == downstream {
		kind = wire.Response
	}
	f.metrics.matched[BlackHole].Inc()
	f.metrics.affected[affectedKey{kind, BlackHole}].Inc()
}

// forgive ignores the error of a write while the other direction is cut. Until the partition heals, the sender must not see that the
// destination is gone.
func (f *frameFlow) forgive(err error) error {
	if err != nil && f.conn.link.policy().cuts(f.dir.Opposite()) {
		f.peerGone, f.passing = true, 0
		return nil
	}
	return err
}
