package main

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/chaostest"
	"whitewater/pkg/chaos/fault"
)

func TestStatus_NamesALeaderThatCommitsNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for a write to time out")
	}
	proxy := chaostest.NewServer(t, chaos.Options{})
	c := newCluster(t, "--election-timeout", "3s", "--rpc-timeout", "1s")
	var links []*chaostest.Link
	for id, p := range c.nodes {
		link := chaostest.AddLink(t, proxy, chaos.Proxy{Name: id, Upstream: p.rpc, Protocol: chaos.ProtocolMsgpackRPC})
		c.relays[id].point(link.Addr)
		links = append(links, link)
	}
	c.want("n1", "PUT", "/v1/kv/k", "before", http.StatusOK)
	leader, follower := c.leader("n1")
	await := func(code int, printed, logged string) {
		c.until("status and log to agree that "+logged, func() bool {
			got, stdout, _ := c.clientOf(follower)("status")
			log, err := os.ReadFile(c.nodes[leader].stderr)
			if err != nil {
				t.Fatal(err)
			}
			return got == code && strings.Contains(stdout, printed) && strings.Contains(string(log), logged)
		})
	}

	for _, link := range links {
		link.AddFault(fault.Fault{Name: "entries", Type: fault.Drop, Method: "Raft.AppendEntries", Match: "len(Entries) > 0"})
	}
	c.want(leader, "PUT", "/v1/kv/k", "during", http.StatusGatewayTimeout)
	await(exitFailed, "The leader "+leader+" has committed nothing", "this leader commits nothing")
	c.want(leader, "GET", "/readyz/commit", "", http.StatusServiceUnavailable)

	for _, link := range links {
		link.RemoveFault("entries")
	}
	await(exitOK, leader, "this leader commits again")
	c.want(leader, "GET", "/readyz", "", http.StatusOK)
}
