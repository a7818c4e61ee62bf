package chaos

import (
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/link"
)

// Options configure a Server. The zero value is usable.
type Options struct {
	Seed    uint64       // the seed for all random decisions
	Logger  *slog.Logger // nil: no log
	Limits  Limits
	Version string       // shown by /version, next to Toxiproxy's version; "": "devel"
	Token   bearer.Token // the token that the control API requires, including /metrics; "": none

	ListenHost       string        // the host for links whose listen address has none; "": 127.0.0.1
	DialTimeout      time.Duration // for one connection to an upstream; 0: 5 s
	ProxyMetrics     bool          // expose toxiproxy_* series, too
	NoRuntimeMetrics bool          // leave out go_* and process_* series

	Observer   link.Observer           // sees the frames on msgpack-rpc links; nil: none
	Recorder   Recorder                // nil: none
	Handlers   map[string]http.Handler // more paths of the control API; they also require the token and reject browsers
	Collectors []prometheus.Collector  // more series on /metrics
}

// Recorder records what happens in a proxy. In a replay it supplies the decisions of message faults. Package record implements it.
type Recorder interface {
	link.Recorder
	// Step is called for each atomic set of changes, in the order in which the sets take effect. It must not call the Server.
	Step(Applied)
}

// Limits bound what one process uses.
type Limits struct {
	MaxConnections   int // per link; further ones are reset; 0: 4096
	MaxBufferedBytes int // bytes that wait in faults, per connection and direction; at this limit the proxy stops reading; 0: 64 MiB
	MaxBufferedTotal int // the same over all connections; at this limit, directions that hold 1 MiB or more stop reading; 0: 512 MiB
	MaxFrameBytes    int // on msgpack-rpc links; 0: 16 MiB
	MaxPending       int // requests without a response, per connection of a msgpack-rpc link; 0: 65,536
	MaxMethods       int // RPC methods per link that get their own metric label; the rest are labelled "other"; 0: 64
	MaxBodyBytes     int // size of a request body in the control API; 0: 1 MiB

	MaxEventStreams int // event streams that are open at the same time; 0: 64
	MaxQueuedEvents int // events that wait for one reader; a slower reader loses events and is told how many; 0: 4096
	MaxKeptEvents   int // events kept for readers that reconnect; message and fault events have a second buffer of this size; 0: 4096
}

func (o Options) withDefaults() Options {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Version == "" {
		o.Version = "devel"
	}
	if o.ListenHost == "" {
		o.ListenHost = "127.0.0.1"
	}
	if o.DialTimeout <= 0 {
		o.DialTimeout = 5 * time.Second
	}
	o.Limits = o.Limits.withDefaults()
	return o
}

func (l Limits) withDefaults() Limits {
	for _, d := range []struct {
		field *int
		value int
	}{
		{&l.MaxConnections, 4096},
		{&l.MaxBufferedBytes, 64 << 20},
		{&l.MaxBufferedTotal, 512 << 20},
		{&l.MaxFrameBytes, 16 << 20},
		{&l.MaxPending, 1 << 16},
		{&l.MaxMethods, 64},
		{&l.MaxBodyBytes, 1 << 20},
		{&l.MaxEventStreams, 64},
		{&l.MaxQueuedEvents, 4096},
		{&l.MaxKeptEvents, 4096},
	} {
		if *d.field <= 0 {
			*d.field = d.value
		}
	}
	return l
}
