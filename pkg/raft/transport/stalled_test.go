package transport

import (
	"net"
	"testing"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// leading is a receiver that answers each report as the leader, and counts the restarts of its election timer.
type leading struct {
	progressReceiver
	restarts int
}

func (*leading) PeerReceives(protocol.NodeID, protocol.Identity, raft.Arrival) bool { return true }

func (l *leading) LeaderSends(protocol.NodeID, protocol.AppendEntriesRequest) { l.restarts++ }

func TestProgress_AStalledRequestIsNoContactWithTheLeader(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	leader := New(Options{ID: "n1"})
	served := make(chan error)
	go func() { served <- leader.Serve(listener, &leading{}) }()
	defer func() { leader.Close(); <-served }()
	follower := New(Options{ID: "n2", Peers: map[protocol.NodeID]string{"n1": listener.Addr().String()}, Timing: Timing{ElectionTimeout: time.Second}})
	defer follower.Close()

	for idle, want := range map[time.Duration]int{1600 * time.Millisecond: 1, 1700 * time.Millisecond: 0} {
		receiver := &leading{}
		follower.report(follower.peers["n1"], requestHead{Header: Header{From: "n1"}, Arrival: raft.Arrival{Idle: idle}}, receiver)
		if receiver.restarts != want {
			t.Errorf("%v after the last byte, the timer restarted %d times, want %d", idle, receiver.restarts, want)
		}
	}
}
