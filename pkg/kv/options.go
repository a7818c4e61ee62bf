package kv

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/bearer"
	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

// Options configure a Service. A zero field gets the default at the end of its comment.
type Options struct {
	Cluster     string // id of the cluster, for /v1/status and backups
	Incarnation string // id of this run of the process, for /v1/status
	URL         string // where clients reach this node, for /v1/nodes

	DiskFree func() int64 // how many bytes the disk of the data directory has left; the default returns 0
	// Ask returns what Service.Describe returns on another member. The default always returns an error.
	Ask func(ctx context.Context, peer protocol.NodeID) (string, error)
	// AskTimeout is how long /v1/nodes waits for Ask. While calls are too slow, it waits longer, but never beyond overview.MaxWait; 500 ms
	AskTimeout time.Duration

	Timing    *overview.Timing           // this node's settings, for /v1/nodes; nil: it reports none
	SlowCalls func() *overview.SlowCalls // for /v1/nodes; the default returns nil, which means that calls are fast enough

	Token bearer.Token // every request must have this token; "": none is needed
	// Tokens takes the place of Token if it is not nil: every request must have one of these tokens.
	Tokens *bearer.File
	// LocalOnly means that only this machine may use the API. The host of each request must then be an IP address or localhost. This
	// prevents DNS rebinding: a web page whose host name resolves to this machine cannot read the API.
	LocalOnly bool

	RequestTimeout time.Duration // how long a write or a read may take; 5 s
	ReadyTimeout   time.Duration // how long the linearizable read of /readyz may take; 1 s
	ReadyLag       int           // a node is ready if its applied index is at most this far behind the leader's commit index; 4096

	MaxKeyBytes   int           // 1 KiB
	MaxValueBytes int           // also limits the body of a request; 1 MiB
	MaxSessions   int           // each takes a few hundred bytes; 16384
	SessionTTL    time.Duration // a session expires after this time without a write; 1 h

	Now     func() time.Time     // default: time.Now
	Logger  *slog.Logger         // default: nothing is logged
	Metrics *prometheus.Registry // served at /metrics; the service adds its own metrics to it; default: a new registry

	// OnPanic is called with the value and the stack of a handler's panic. The default ends the process, because the
	// state may be inconsistent.
	OnPanic func(value any, stack []byte)
}

// WithDefaults returns a copy in which zero fields hold their defaults.
func (o Options) WithDefaults() Options {
	o.RequestTimeout = orDefault(o.RequestTimeout, 5*time.Second)
	o.ReadyTimeout = orDefault(o.ReadyTimeout, time.Second)
	o.AskTimeout = orDefault(o.AskTimeout, 500*time.Millisecond)
	o.ReadyLag = orDefault(o.ReadyLag, 4096)
	o.MaxKeyBytes = orDefault(o.MaxKeyBytes, 1<<10)
	o.MaxValueBytes = orDefault(o.MaxValueBytes, 1<<20)
	o.MaxSessions = orDefault(o.MaxSessions, 16384)
	o.SessionTTL = orDefault(o.SessionTTL, time.Hour)
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Metrics == nil {
		o.Metrics = prometheus.NewRegistry()
	}
	if o.DiskFree == nil {
		o.DiskFree = func() int64 { return 0 }
	}
	if o.SlowCalls == nil {
		o.SlowCalls = func() *overview.SlowCalls { return nil }
	}
	if o.Ask == nil {
		o.Ask = func(context.Context, protocol.NodeID) (string, error) {
			return "", errors.New("this node cannot ask others")
		}
	}
	if o.OnPanic == nil {
		o.OnPanic = endProcess
	}
	return o
}

func orDefault[T comparable](value, byDefault T) T {
	var zero T
	if value == zero {
		return byDefault
	}
	return value
}

// Validate reports everything that is wrong with the options in one error.
func (o Options) Validate() error {
	o = o.WithDefaults()
	var problems []error
	atLeast := func(name string, value, least any, bad bool) {
		if bad {
			problems = append(problems, fmt.Errorf("%s %v must be at least %v", name, value, least))
		}
	}
	atLeast("RequestTimeout", o.RequestTimeout, time.Millisecond, o.RequestTimeout < time.Millisecond)
	atLeast("ReadyTimeout", o.ReadyTimeout, time.Millisecond, o.ReadyTimeout < time.Millisecond)
	atLeast("AskTimeout", o.AskTimeout, time.Millisecond, o.AskTimeout < time.Millisecond)
	atLeast("ReadyLag", o.ReadyLag, 1, o.ReadyLag < 1)
	atLeast("MaxKeyBytes", o.MaxKeyBytes, 1, o.MaxKeyBytes < 1)
	atLeast("MaxValueBytes", o.MaxValueBytes, 1, o.MaxValueBytes < 1)
	atMost := func(name string, value, most int) {
		if value > most {
			problems = append(problems, fmt.Errorf("%s %d must be at most %d", name, value, most))
		}
	}
	atMost("MaxKeyBytes", o.MaxKeyBytes, MaxKeyBytes)
	atMost("MaxValueBytes", o.MaxValueBytes, MaxValueBytes)
	atLeast("MaxSessions", o.MaxSessions, 1, o.MaxSessions < 1)
	atLeast("SessionTTL", o.SessionTTL, time.Millisecond, o.SessionTTL < time.Millisecond)
	return errors.Join(problems...)
}

// endProcess panics in a goroutine of its own, because net/http recovers from a panic in a handler.
func endProcess(value any, stack []byte) {
	go func() { panic(fmt.Sprintf("%v\n\n%s", value, stack)) }()
	select {}
}
