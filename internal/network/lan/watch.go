package lan

import (
	"maps"
	"slices"

	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
)

// Watch shows the segments between the nodes to a watcher from now on.
func Watch(l *LAN, w *watch.Watcher) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.watcher = w
}

// TakeCalled returns the nodes that the clients have connected or sent data to since its last call, in any protocol.
func TakeCalled(l *LAN) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	nodes := slices.Sorted(maps.Keys(l.called))
	clear(l.called)
	return nodes
}

func (l *LAN) noteCalled(from, to int, f frame) {
	if l.nodes[from] != network.Clients {
		return
	}
	if !f.isSegment() || f.flags()&syn != 0 || len(f.data()) > 0 {
		l.called[l.nodes[to]] = true
	}
}

func (l *LAN) watchedFlow(k flow) watch.Flow {
	return watch.Flow{From: l.nodes[k.from], To: l.nodes[k.to], FromPort: k.fromPort, ToPort: k.toPort}
}

// showSent takes a segment before it meets the faults.
func (l *LAN) showSent(from, to int, f frame) []request.Moment {
	return l.watcher.Sent(watch.Segment{
		Flow: l.watchedFlow(flowOf(from, to, f)), Seq: f.seq(), Acked: f.acked(), Data: f.data(),
		Source: f.source(), Destination: f.destination(),
		SYN: f.flags()&syn != 0, ACK: f.flags()&ack != 0, FIN: f.flags()&fin != 0, RST: f.flags()&rst != 0,
	})
}

// showWritten takes a frame that reaches its receiver.
func (l *LAN) showWritten(from, to int, f frame) {
	switch {
	case l.watcher == nil, !f.isSegment():
	case f.flags()&rst != 0:
		l.watcher.Reset(l.watchedFlow(flowOf(from, to, f)))
	default:
		l.watcher.Delivered(l.watchedFlow(flowOf(from, to, f)), f.seq(), f.span())
	}
}

// showCut takes a frame that a cut stops.
func (l *LAN) showCut(from, to int, f frame) {
	if l.watcher != nil && f.isSegment() {
		l.watcher.Cut(l.watchedFlow(flowOf(from, to, f)))
	}
}

// showRejected takes the answer for an address that was given up. It ends a connection to whichever node had that address.
func (l *LAN) showRejected(from int, answer frame) {
	for former := range l.nodes {
		l.showWritten(former, from, answer)
	}
}
