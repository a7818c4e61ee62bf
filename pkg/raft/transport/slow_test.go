package transport

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/raft/protocol"
)

const roundTrip = 620 * time.Millisecond

func TestSlowestPeer_NamesTheFlag(t *testing.T) {
	for name, test := range map[string]struct {
		election, rpc time.Duration
		want          string // "": the calls are fast enough
	}{
		"defaults":           {600 * time.Millisecond, 0, "raise --election-timeout from 600ms to 3.2s on all nodes; --rpc-timeout (500ms) follows it unless it is set"},
		"a short limit":      {6 * time.Second, 500 * time.Millisecond, "raise --rpc-timeout from 500ms to 2.666s, or leave it out"},
		"only a long limit":  {600 * time.Millisecond, 5 * time.Second, "raise --election-timeout from 600ms to 3.2s on all nodes"},
		"a limit that grows": {3 * time.Second, 0, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				transport, log := timedTransport(t, Timing{ElectionTimeout: test.election}, test.rpc)
				for range 10 {
					time.Sleep(roundTrip)
					if roundTrip > transport.opts.RPCTimeout {
						transport.repliedLate("n2", time.Now(), roundTrip)
					} else {
						transport.replied("n2", protocol.RequestVoteRequest{}, time.Now(), roundTrip)
					}
				}
				if peer, _ := transport.SlowestPeer(); peer.Advice != test.want {
					t.Errorf("the advice is %q, want %q", peer.Advice, test.want)
				}
				if got := log.String(); !strings.Contains(got, test.want) || strings.Count(got, "\n") != min(1, len(test.want)) {
					t.Errorf("the log has:\n%s", got)
				}
				time.Sleep(time.Minute)
				if peer, found := transport.SlowestPeer(); found {
					t.Errorf("after a minute without replies, %+v is still slow", peer)
				}
			})
		})
	}
}

func TestSlowestPeer_IsNotOneThatWasPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		transport, log := timedTransport(t, Timing{ElectionTimeout: 600 * time.Millisecond}, 0)
		for range 2 * slowRounds {
			time.Sleep(3 * time.Second)
			for waited := 3 * time.Second; waited > 0; waited -= 120 * time.Millisecond {
				transport.repliedLate("n2", time.Now(), waited)
			}
			transport.replied("n2", protocol.AppendEntriesRequest{}, time.Now(), time.Millisecond)
		}
		if peer, found := transport.SlowestPeer(); found || log.String() != "" {
			t.Errorf("%+v is slow, and the log has:\n%s", peer, log)
		}
	})
}

// The peer replies to each call only after the caller has given it up.
func TestCall_TimesLateReplies(t *testing.T) {
	hold := make(chan struct{})
	peer := startAnswering(t, "n2", hold)
	defer close(hold)
	caller, log := timedTransport(t, Timing{ElectionTimeout: time.Hour}, time.Nanosecond)
	caller.SetMembers(at(map[protocol.NodeID]string{"n2": peer.address}))
	for deadline := time.Now().Add(patience); !strings.Contains(log.String(), "raise --rpc-timeout"); {
		if time.Now().After(deadline) {
			t.Fatalf("the log has:\n%s", log)
		}
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			<-peer.asked
			cancel()
		}()
		if _, err := caller.Call(ctx, "n2", protocol.RequestVoteRequest{Term: 1}, func() {}); err == nil {
			t.Fatal("a call succeeded without a reply")
		}
		hold <- struct{}{}
	}
	if slowest, _ := caller.SlowestPeer(); slowest.ID != "n2" {
		t.Errorf("the slowest peer is %+v", slowest)
	}
}
