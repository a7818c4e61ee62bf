package main

import (
	"fmt"
	"strings"
	"testing"
)

func TestLoad_TimeoutsFollowTheElectionTimeout(t *testing.T) {
	for _, test := range []struct {
		flags, variable string
		want            string // the limits of a call, a status probe, the read of /readyz, and a client's request
	}{
		{"", "", "500ms 500ms 1s 5s"},
		{"--election-timeout 400ms", "", "500ms 500ms 1s 5s"},
		{"--election-timeout 6s", "", "5s 4s 10s 10s"},
		{"--election-timeout 1h", "", "50m0s 4s 30s 30s"},
		{"--election-timeout 6s --rpc-timeout 500ms", "", "500ms 500ms 1s 5s"},
		{"--election-timeout 6s", "RAFTNODE_RPC_TIMEOUT=100ms", "100ms 500ms 1s 5s"},
		{"--rpc-timeout 2s", "", "2s 2s 4s 5s"},
	} {
		c, _, err := load(strings.Fields("--id n1 --local 3 "+test.flags), []string{test.variable})
		must(t, err)
		got := fmt.Sprint(c.raft.RPCTimeout, c.kv.AskTimeout, c.kv.ReadyTimeout, c.kv.RequestTimeout)
		if got != test.want || c.transport.RPCTimeout != c.raft.RPCTimeout {
			t.Errorf("%s %s: the limits are %s, want %s; the transport has %v", test.variable, test.flags, got, test.want, c.transport.RPCTimeout)
		}
	}
}

func TestStatus_NamesUnequalTimeouts(t *testing.T) {
	if testing.Short() {
		t.Skip("starts processes")
	}
	t.Parallel()
	c := emptyCluster(t)
	timeouts := map[string]string{"n1": "3s", "n2": "4s"}
	for id := range timeouts {
		c.relays[id] = newRelay(t)
	}
	for id, timeout := range timeouts {
		c.run(id, "--peers", c.peers(), "--fixed-peers", "--election-timeout", timeout)
	}
	c.until("status to name the difference", func() bool {
		output, _ := offline("status", "--url", c.nodes["n1"].http)
		return strings.Contains(output, "The nodes differ in --election-timeout: 3s on n1; 4s on n2.")
	})
}
