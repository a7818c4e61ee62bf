package fault

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Request waits for one request between machines, and makes it go wrong.
type Request struct {
	From      selector.Selector `yaml:"from"`       // the callers; default: all nodes
	To        selector.Selector `yaml:"to"`         // the nodes that they call; default: all
	Name      string            `yaml:"name"`       // as it is recorded; * stands for any text
	Narrow    bool              `yaml:"narrow"`     // {} stands only for a value, and not for a fixed word
	Call      string            `yaml:"call"`       // the request of the tests that causes it; none: background work
	Writes    []string          `yaml:"writes"`     // all those of its transaction
	New       bool              `yaml:"new"`        // no request of its name was seen before the step
	Finds     string            `yaml:"finds"`      // something or nothing
	Nth       int               `yaml:"nth"`        // of the matching requests; default 1
	During    string            `yaml:"during"`     // first-start
	Idle      yamlfile.Duration `yaml:"idle"`       // for how long the connection has been idle, at least
	NeedsLock bool              `yaml:"needs_lock"` // a deadlock hits only a transaction that already holds a lock
	Then      request.Action    `yaml:"then"`
	For       yamlfile.Duration `yaml:"for"`
	Times     int               `yaml:"times"` // so many requests in a row

	onRequests
}

// RequestAt returns the fault for an aim.
func RequestAt(a request.Aim) Request {
	r := Request{From: selector.Of(a.From), To: selector.Of(a.To), Name: a.Name, Then: a.Then, Times: a.Times, NeedsLock: a.Then == request.Abort}
	if a.Empty {
		r.Finds = trap.Nothing
	}
	if a.Resting {
		r.Idle = yamlfile.Duration(request.LongIdle)
	}
	if a.FirstStart {
		r.During = cluster.DuringFirstStart
	}
	return r
}

// Aim is the opposite of [RequestAt].
func (r *Request) Aim() request.Aim {
	return request.Aim{
		From: r.From.String(), To: r.To.String(), Name: r.Name, Then: r.Then, Times: r.Times,
		Empty: r.Finds == trap.Nothing, Resting: time.Duration(r.Idle) >= request.LongIdle, FirstStart: r.InFirstStart(),
	}
}

// MakeClean changes the fault so that its callee gets nothing. It reports whether that has made a difference.
func (r *Request) MakeClean() bool {
	action, isHalfDone := r.Then.Clean()
	if !isHalfDone {
		return false
	}
	if !r.Then.Is(request.LoseReply, request.CloseReply, request.LeaveDead) { // only for these it means the same
		r.For = 0
	}
	r.Then = action
	r.Finds = ""
	return true
}

// onRequests is embedded in the faults at requests.
type onRequests struct{ onLinks }

// Words implements [stage.Fault].
func (onRequests) Words() stage.Words { return networkWords("a request went wrong") }

// Moves implements [stage.Drawn]. A hunt draws whole plans of these faults, and no episodes.
func (onRequests) Moves() []stage.Move { return nil }

func requestWords(f check.Fault) stage.Words {
	words, _ := WordsOf(f.Kind)
	if words.Began = f.Request.String(); f.Kind == check.FaultRequest {
		words.During = words.Began
	}
	return words
}

func (*Request) Key() string { return check.FaultRequest }

func (*Request) Does() string {
	return "loses, delays or refuses one request between machines or its reply, kills or pauses one side at that moment, or ends an idle connection"
}

// Binds implements [stage.Binding]. The node is the one that was killed or paused, or else the caller.
func (r *Request) Binds() bool { return !r.From.Names(selector.Clients) }

// InFirstStart implements [stage.Early].
func (r *Request) InFirstStart() bool { return r.During == cluster.DuringFirstStart }

func (r *Request) Needs() []system.Ability {
	needs := append(Ends{r.From, r.To}.needs(), system.Packets)
	if r.Then.Kills() {
		needs = append(needs, system.Disk)
	}
	return needs
}

func (r *Request) Validate(v stage.Value) {
	const longestName = 500
	Ends{r.From, r.To}.validate(v)
	yamlfile.OneOf(v.At("then").Value, "action at a request", r.Then, request.Actions())
	switch {
	case len(r.Name) > longestName:
		v.At("name").Wrong("has more than %d bytes: write the name as request-totals.json has it, or end it with *", longestName)
	case len(r.Call) > longestName:
		v.At("call").Wrong("has more than %d bytes: end it with *", longestName)
	case r.Call != "" && (r.During != "" || r.Then.WhileIdle()):
		v.At("call").Wrong("no test causes a first start or an idle connection: remove this key")
	case slices.ContainsFunc(r.Writes, func(name string) bool { return name == "" || len(name) > longestName }):
		v.At("writes").Wrong("each name must have 1 to %d bytes: write it as requests.jsonl has it, or end it with *", longestName)
	case r.Name == request.Connect:
		v.At("name").Wrong("an attempt to connect is no request: use a partition with `mode: refuse`")
	case r.Nth < 0:
		v.At("nth").Wrong("must not be negative")
	case r.For < 0:
		v.At("for").Wrong("must not be negative")
	case r.Then.Is(request.KillCaller, request.PauseCaller) && r.From.Names(selector.Clients):
		v.At("then").Wrong("the clients are no node: name a service under `from`, or choose another action")
	case r.Times < 0:
		v.At("times").Wrong("must not be negative")
	case r.Times > 0 && !r.Then.CanRepeat():
		v.At("times").Wrong("%s cannot hit requests in a row: remove this key, or choose an action such as lose or error", r.Then)
	case r.NeedsLock && r.Then != request.Abort:
		v.At("needs_lock").Wrong("%s is no deadlock: remove this key, or choose abort", r.Then)
	case r.Idle < 0:
		v.At("idle").Wrong("must not be negative")
	case r.Idle != 0 && !r.Then.WhileIdle():
		v.At("idle").Wrong("%s acts at a request: remove this key, or choose close-idle, reset-idle or forget", r.Then)
	case r.Then.WhileIdle():
		r.validateIdle(v)
	case r.Finds != "" && !r.Then.AtReply():
		v.At("finds").Wrong("%s acts before there is a reply: remove this key", r.Then)
	case r.Finds != "":
		yamlfile.OneOf(v.At("finds").Value, "result", r.Finds, []string{trap.Something, trap.Nothing})
	}
	if r.During != "" {
		r.validateFirst(v)
	}
}

func (r *Request) validateIdle(v stage.Value) {
	const useless = "%s acts on an idle connection: remove this key"
	switch {
	case r.Finds != "":
		v.At("finds").Wrong(useless, r.Then)
	case len(r.Writes) > 0:
		v.At("writes").Wrong(useless, r.Then)
	case r.New:
		v.At("new").Wrong(useless, r.Then)
	case r.Nth != 0:
		v.At("nth").Wrong(useless, r.Then)
	case r.During != "":
		v.At("during").Wrong(useless, r.Then)
	case r.Then == request.Forget && r.For != 0:
		v.At("for").Wrong("a forgotten connection never comes back: remove this key, or use `hold`")
	}
}

// longestLate is how long something late waits for its caller to give up, unless the step says otherwise.
const longestLate = 10 * time.Second

// needsHeal reports whether the fault outlasts its step.
func (r *Request) needsHeal() bool {
	return r.For == 0 && !r.Then.Breaks() && !r.Then.Is(request.Late, request.LateReply)
}

// rule returns the rule for the nodes that "pick" gives for a selector.
func (r *Request) rule(sys *system.System, nodes []string, pick func(selector.Selector) ([]string, error)) (trap.Rule, error) {
	rule := trap.Rule{Name: r.Name, New: r.New, Finds: r.Finds, Nth: r.Nth, Idle: time.Duration(r.Idle), Then: r.Then, For: time.Duration(r.For)}
	rule.NeedsLock = r.NeedsLock
	rule.Call = r.Call
	rule.Writes = r.Writes
	rule.Narrow = r.Narrow
	rule.Times = r.Times
	if r.Then.Is(request.Late, request.LateReply) {
		rule.For = r.For.Or(longestLate)
	}
	machines := func(sel selector.Selector) (picked []string, err error) {
		if !sel.Given() {
			return nodes, nil
		}
		picked, err = pick(sel)
		for i, node := range picked {
			if at := slices.Index(nodes, node); at >= 0 {
				picked[i] = nodes[sys.StackOf(at)]
			}
		}
		return picked, err
	}
	var fromErr, toErr error
	rule.From, fromErr = machines(r.From)
	rule.To, toErr = machines(r.To)
	return rule, cmp.Or(fromErr, toErr)
}

// String names the requests that the fault waits for.
func (r *Request) String() string {
	return fmt.Sprintf("`%s` from %s to %s", cmp.Or(r.Name, "*"), cmp.Or(r.From.String(), "any node"), cmp.Or(r.To.String(), "any node"))
}

func (r *Request) alone() *Requests { return &Requests{Each: []Request{*r}} }

// Prepare implements [stage.Preparing].
func (r *Request) Prepare(o *cluster.Options) { r.alone().Prepare(o) }

func (r *Request) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return r.alone().Do(ctx, s, st)
}
