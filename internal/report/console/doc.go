// Package console serves a live page of a running cluster, on which its nodes can be killed and its links cut.
//
// In: a [cluster.Cluster] and its proxy. Out: an [http.Handler] with the page and a small API:
//
//	GET  /api/state     what the cluster does now: a State
//	GET  /api/events    the same as server-sent events, four times a second
//	POST /api/actions   an Action, such as {"do":"kill","node":"n1"}
//	GET  /api/scenario/ state and events of the cluster on which a scenario runs
//	GET  /report/       the report of a scenario, for anyone who knows its address
//
// Every response to an action names the shell command and the HTTP request that do the same. Faults are those of the scenarios, and
// transfer, add, remove and snapshot are the actions of the system file. Faults of links are kept by the proxy, so every tool sees them.
//
// # Who may use it
//
// The API requires a token, which the page takes from the fragment of its address. A browser never sends the fragment. Requests for
// another host or from another origin are refused. The page loads nothing from elsewhere.
//
// A report is a page with a script of its own. Its address contains a secret, because a browser sends no token with a link. Its
// Content-Security-Policy gives it a separate origin, so that the script cannot use the API.
package console
