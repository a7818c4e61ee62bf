package transport

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// timedTransport returns a transport whose only peer is n2, and its log.
func timedTransport(t *testing.T, timing Timing, rpcTimeout time.Duration) (*Transport, *lines) {
	log := &lines{}
	transport := New(Options{Cluster: "c", ID: "n1", Timing: timing, RPCTimeout: rpcTimeout, Logger: slog.New(slog.NewTextHandler(log, nil))})
	t.Cleanup(func() { transport.Close() })
	transport.SetMembers([]protocol.Member{{ID: "n2"}})
	return transport, log
}

func TestRequests_ShowAnotherTiming(t *testing.T) {
	own := Timing{ElectionTimeout: 5 * time.Second, HeartbeatInterval: time.Second, LeaseReads: true}
	shorter, rarer, withoutLease := own, own, own
	shorter.ElectionTimeout = 3 * time.Second
	rarer.HeartbeatInterval = 1500 * time.Millisecond
	withoutLease.LeaseReads = false
	transport, log := timedTransport(t, own, 0)
	for _, step := range []struct {
		from   protocol.NodeID
		timing Timing
		want   string // "": nothing is logged
	}{
		{"n2", Timing{}, ""}, // an older release
		{"n2", own, ""},
		{"n9", shorter, ""},
		{"n2", shorter, `another --election-timeout, so reads by lease can be stale: give all nodes the same value" peer=n2 here=5s there=3s`},
		{"n2", shorter, ""},
		{"n2", rarer, `another --heartbeat-interval: give all nodes the same value" peer=n2 here=1s there=1.5s`},
		{"n2", withoutLease, "another --read-mode, so reads by lease can be stale"},
		{"n2", own, "peer has the same timing again"},
		{"n2", own, ""},
	} {
		before := log.String()
		h := Header{From: step.from}
		h.setTiming(step.timing)
		transport.compareTiming(&h)
		got := strings.TrimPrefix(log.String(), before)
		if !strings.Contains(got, step.want) || strings.Count(got, "\n") != min(1, len(step.want)) {
			t.Errorf("after %+v from %s, the log has %q, want %q", step.timing, step.from, got, step.want)
		}
	}
}

func TestOptions_TimeoutsFollowTheElectionTimeout(t *testing.T) {
	const ms = time.Millisecond
	for election, want := range map[time.Duration][3]time.Duration{
		0:          {500 * ms, 1000 * ms, 10000 * ms},
		300 * ms:   {500 * ms, 1000 * ms, 10000 * ms},
		600 * ms:   {500 * ms, 1000 * ms, 10000 * ms},
		12000 * ms: {10000 * ms, 20000 * ms, 20000 * ms},
	} {
		transport, _ := timedTransport(t, Timing{ElectionTimeout: election}, 0)
		o := transport.opts
		if got := [3]time.Duration{o.RPCTimeout, o.DialTimeout, o.writeTimeout()}; got != want {
			t.Errorf("election timeout %v: a call, a dial and a write may take %v, want %v", election, got, want)
		}
	}
}
