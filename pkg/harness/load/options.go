package load

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"time"
)

// Node is a node and its address for clients.
type Node struct {
	ID  string
	URL string // as its driver needs it, for example "http://host:port"
}

// Endpoints returns the nodes that clients may call now. A restarted node may have another URL.
type Endpoints func() []Node

// Options configure a load. Driver is required; for the other fields, zero values mean the defaults.
type Options struct {
	Driver Driver
	// Workload is what the clients do. Default: [Mixed], with [KeyReads] or [SetReads]. With a workload, Mix may name any kind, and gets
	// no default.
	Workload *Workload

	Clients int // default 8
	Keys    int // number of keys of each type (register, append-only) in use at a time; default 16
	// Mix contains the weights of the kinds of operations. Kinds that the driver does not support are ignored. Default: get 40, put 25,
	// append 20, cas 10, delete 5, and 1 for kinds without keys.
	Mix map[Kind]int

	// OpsPerKey is the approximate number of operations on a key before a new key replaces it. With more operations on a key,
	// the check of linearizability takes longer. Default 150.
	OpsPerKey int

	Data    Data    // only for workloads whose generator is [Mixed]
	Skew    float64 // the share of the operations of [Mixed] that go to one hot key of each type; the others go to any
	Preload int     // number of keys that [Mixed] writes first, at full speed; only the final reads use them again

	Readers      int           // so many of the clients only read, and each stays with one node; one client is always left to write
	OpsPerClient int           // a client is replaced by one with a new connection and session after so many operations; 0: never
	Bursts       time.Duration // with Rate: the operations of each such period are all due at its beginning

	// MaxTxnLength and MaxWritesPerKey are limits for the workloads that come from Maelstrom. Default 4 and 16.
	MaxTxnLength, MaxWritesPerKey int

	// LikeJepsen makes each client stay with one node and make one attempt for each operation, at a random moment of its turn in Rate. A final
	// read is not repeated because of what it has returned.
	LikeJepsen bool

	Rate  float64       // total operations per second, on a fixed schedule; 0: no schedule
	Think time.Duration // without a rate: mean pause between the operations of a client; default none

	// Leader, if set, returns the node to which every operation goes first; "": none is known.
	Leader func() string

	// Replicas, if set, returns the nodes that [ReplicaReads] asks. Patience is how long it waits for a change; default: not at all.
	Replicas func() []string
	Patience time.Duration

	Paused bool // the clients wait for Resume

	RequestTimeout time.Duration // time limit of one attempt; default 1s
	Deadline       time.Duration // an operation is not retried after this time; default 5s

	Seed uint64

	// Forget keeps no operations in memory. Load.History then returns what Recall returns, or nothing if that is nil.
	Forget bool
	Recall func() []Operation

	Record io.Writer       // receives each finished operation as a line of JSON; nil: none
	OnDone func(Operation) // called with each finished operation, from several goroutines; nil: none
	Logger *slog.Logger    // nil discards

	padding *padding // Start makes it from Data
}

const defaultRequestTimeout = time.Second

func defaultMix() map[Kind]int {
	return map[Kind]int{Get: 40, Put: 25, Append: 20, CAS: 10, Delete: 5}
}

func (o Options) withDefaults() Options {
	if o.Clients == 0 {
		o.Clients = 8
	}
	if o.Keys == 0 {
		o.Keys = 16
	}
	if o.Workload == nil {
		o.Mix = o.supportedMix()
	}
	if o.OpsPerKey == 0 {
		o.OpsPerKey = 150
	}
	if o.RequestTimeout == 0 {
		o.RequestTimeout = defaultRequestTimeout
	}
	if o.Deadline == 0 {
		o.Deadline = 5 * time.Second
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// supportedMix returns the mix of a load without a workload.
func (o Options) supportedMix() map[Kind]int {
	mix := maps.Clone(o.Mix)
	if len(mix) == 0 {
		mix = defaultMix()
	}
	if o.Driver == nil {
		return mix
	}
	for _, k := range slices.Concat(Kinds(), KeylessKinds()) {
		_, given := mix[k]
		switch {
		case !slices.Contains(o.Driver.Kinds(), k):
			delete(mix, k)
		case !given && slices.Contains(KeylessKinds(), k):
			mix[k] = 1
		}
	}
	return mix
}

// defaultWorkload returns the workload of a load that names none.
func (o Options) defaultWorkload() *Workload {
	if o.Mix[Read] > 0 {
		return &Workload{Generator: Mixed, Final: SetReads()}
	}
	return &Workload{Generator: Mixed, Final: KeyReads()}
}

// Validate returns an error that names every invalid option.
func (o Options) Validate() error {
	o = o.withDefaults()
	problems := []error{o.Data.Validate()}
	bad := func(field string, value any, rule string) {
		problems = append(problems, fmt.Errorf("load %s (%v) must be %s", field, value, rule))
	}
	if o.Driver == nil {
		problems = append(problems, errors.New("load has no driver"))
	}
	if o.Clients < 1 || o.Clients > 10_000 {
		bad("clients", o.Clients, "from 1 to 10000")
	}
	if o.Keys < 1 {
		bad("keys", o.Keys, "at least 1")
	}
	if o.OpsPerKey < 1 {
		bad("ops per key", o.OpsPerKey, "at least 1")
	}
	if !(o.Skew >= 0 && o.Skew <= 1) {
		bad("skew", o.Skew, "from 0 to 1")
	}
	if o.Rate < 0 {
		bad("rate", o.Rate, "0 or more operations per second")
	}
	if o.Rate > 0 && o.Think > 0 {
		bad("think", o.Think, "0 if a rate is set, because the rate determines the pauses")
	}
	if o.Think < 0 {
		bad("think", o.Think, "0 or more")
	}
	if o.RequestTimeout < 0 || o.Deadline < o.RequestTimeout {
		bad("deadline", o.Deadline, fmt.Sprintf("at least the request timeout (%v)", o.RequestTimeout))
	}
	if o.Workload != nil && o.Workload.Generator == nil {
		problems = append(problems, errors.New("the workload of the load has no generator"))
	}
	if o.Workload == nil || len(o.Mix) > 0 {
		problems = append(problems, validateMix(o.Mix, o.Workload != nil))
	}
	return errors.Join(problems...)
}

func validateMix(mix map[Kind]int, anyKind bool) error {
	var problems []error
	known := slices.Concat(Kinds(), KeylessKinds())
	sum := 0
	for kind, weight := range mix {
		if !anyKind && !slices.Contains(known, kind) {
			problems = append(problems, fmt.Errorf("load mix contains %q: use get, put, append, cas or delete", kind))
		}
		if weight < 0 {
			problems = append(problems, fmt.Errorf("load mix %s (%d) must be 0 or more", kind, weight))
		}
		sum += weight
	}
	if sum <= 0 {
		problems = append(problems, errors.New("load mix must have a weight above 0 for an operation that the system has"))
	}
	return errors.Join(problems...)
}

// onlyReads reports whether a client is one of Options.Readers. These are the last, because a pin takes the first.
func (o Options) onlyReads(client int) bool { return client > o.writers() }

func (o Options) writers() int { return max(1, o.Clients-max(0, o.Readers)) }

// preloadOf returns how many keys of Options.Preload a client writes.
func (o Options) preloadOf(client int) int {
	if o.onlyReads(client) || o.Preload <= 0 || o.Mix[Put]+o.Mix[Append] == 0 {
		return 0
	}
	return (o.Preload + o.writers() - client) / o.writers()
}
