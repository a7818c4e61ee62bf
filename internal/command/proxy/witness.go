package proxy

import (
	"log/slog"
	"net/http"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/witness"
)

// newServer returns a proxy server. If witnessed is true, a witness checks the Raft messages that pass through the server. Call the
// returned function after closing the server.
func newServer(opts chaos.Options, witnessed bool, log *slog.Logger) (server *chaos.Server, done func()) {
	if !witnessed {
		return chaos.NewServer(opts), func() {}
	}
	w := witness.New(witness.Options{Found: func(f witness.Finding) {
		m := f.Message
		log.Warn("violation", "rule", f.Rule, "link", m.Link, "connection", m.Connection, "summary", f.Summary)
		server.Publish(event.Event{Kind: event.Violation, Link: m.Link, Connection: m.Connection}, f)
	}})
	opts.Observer = w
	if opts.Handlers == nil {
		opts.Handlers = make(map[string]http.Handler)
	}
	opts.Handlers[witness.Path] = w
	opts.Collectors = append(opts.Collectors, w.Collector())
	server = chaos.NewServer(opts) // Found uses server, but cannot run before this line: the server has no links yet
	return server, w.Close
}
