// Package client calls the key-value service of a cluster by the client protocol: docs/raftnode/client-api.md.
//
//	c, err := client.New(client.Options{Addresses: []string{"127.0.0.1:8101", "127.0.0.1:8102"}})
//	revision, err := c.Put(ctx, "greeting", []byte("hello"))
//	item, err := c.Get(ctx, "greeting")
//
// A call finds the leader and tries again until it has a result or its context ends. No write takes effect twice:
//
//   - A write of a [Client] is not sent again once it may have had an effect. It then fails with [ErrOutcomeUnknown].
//   - A write of a [Session] is sent again, because the cluster detects the duplicate by its sequence number.
//
// While a node is silent, the Client asks the others who leads. Once another node does, the calls that wait go there, or fail as above.
//
// A write that fails without [ErrOutcomeUnknown] has no effect, now or later.
//
// All methods may be called from any goroutine. Calls to a node share one connection, and writes that are ready at the same time share
// one call. A caller's own mistake, such as an ended context or a value that is too large, fails only that caller's call.
package client
