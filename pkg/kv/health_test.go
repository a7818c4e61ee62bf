package kv

import "testing"

func TestService_AppliedComparesWithTheLeader(t *testing.T) {
	n := newNode(t, Options{})
	n.replica.change(func() { n.replica.state.LagUnknown = true })
	want(t, n.do("GET", "/readyz/applied", ""), 503, "[-]applied no leader has sent its commit index")
	n.replica.change(func() {
		n.replica.state.LagUnknown = false
		n.replica.state.DueIndex = 4097
	})
	want(t, n.do("GET", "/readyz?exclude=read", ""), 503, "[-]applied applied index 0 is more than 4096 behind commit index 4097")
	n.replica.change(func() { n.replica.state.DueIndex = 4096 })
	want(t, n.do("GET", "/readyz/applied", ""), 200, "[+]applied ok")
}
