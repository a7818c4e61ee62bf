// Package httpclient sends requests to a cluster of raftnodes over their HTTP API (docs/raftnode/client-api.md).
//
//	c := httpclient.New([]string{"http://127.0.0.1:8101", "http://127.0.0.1:8102"}, token, nil)
//	response, err := c.Do(ctx, httpclient.Request{Method: "PUT", Path: httpclient.KeyPath("greeting"), Body: []byte("hello")})
//
// A [Client] uses the first node that answers, follows redirects to the leader, and takes the token along. It repeats a
// request only if the node says that the request had no effect, or if nothing was sent. After any other error the outcome is unknown, and
// the error says so. While it waits, it probes the node, so it leaves a frozen one after [Client.Silence].
package httpclient
