package kv

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

func TestService_WaitsForSlowPeers(t *testing.T) {
	const roundTrip = 600 * time.Millisecond
	ask := func(ctx context.Context, _ protocol.NodeID) (string, error) {
		select {
		case <-time.After(roundTrip):
			return `{"role":"far away"}`, nil
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
	slow := func() *overview.SlowCalls { return &overview.SlowCalls{Peer: "n2", TookMS: roundTrip.Milliseconds()} }
	for name, test := range map[string]struct {
		options Options
		want    string
	}{
		"by default":          {Options{Ask: ask}, "no reply within 500ms; if it is only slow, raise --election-timeout"},
		"with more time":      {Options{Ask: ask, AskTimeout: time.Second}, "far away"},
		"if it is known slow": {Options{Ask: ask, SlowCalls: slow}, "far away"},
		"with too much time":  {Options{Ask: ask, AskTimeout: time.Hour}, `"wait_ms":20000`},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := newNode(t, test.options)
				n.replica.change(func() {
					n.replica.state.Configuration.Members = []protocol.Member{{ID: "n2", Suffrage: protocol.Voter}}
				})
				want(t, n.do("GET", "/v1/nodes", ""), 200, test.want)
			})
		})
	}
}
