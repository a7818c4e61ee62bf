package scenario

import (
	"context"
	"encoding/json"

	"go.yaml.in/yaml/v4"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// messageFault is a fault of single messages: drop, delay and the other types of package fault.
type messageFault struct {
	linkFault
	faultType string // the type, which is the action's key

	ends         `yaml:",inline"`
	Kind         string    `yaml:"kind"`         // request (default) or response
	Method       string    `yaml:"method"`       // default: any
	Match        string    `yaml:"match"`        // an expression over the fields of the body
	Probability  *float64  `yaml:"probability"`  // default 1
	Nth          uint64    `yaml:"nth"`          // only the n-th such message of each link
	Count        uint64    `yaml:"count"`        // at most this many messages of each link
	Delay        Duration  `yaml:"delay"`        // used by delay and duplicate
	Jitter       Duration  `yaml:"jitter"`       // used by delay and duplicate
	Distribution string    `yaml:"distribution"` // distribution of the delay; default uniform: delay ± jitter
	Copies       int       `yaml:"copies"`       // for duplicate: number of copies; default 1
	Window       int       `yaml:"window"`       // for reorder: messages to collect; default 4
	WindowTime   Duration  `yaml:"window_time"`  // for reorder: longest time to collect; default 100ms
	Field        string    `yaml:"field"`        // for corrupt: the field to change
	Value        yaml.Node `yaml:"value"`        // for corrupt: the new value; default: one bit flips
}

func (f *messageFault) validate(v value, _ *Step) {
	f.ends.validate(v)
	change, err := f.change("x", chaos.AllLinks(), 0)
	if err == nil {
		err = change.Validate()
	}
	v.rejected(err)
}

func (f *messageFault) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	return r.doOnLinks(ctx, st, f)
}

func (f *messageFault) changes(ctx context.Context, r *run, st *Step, name string, lasts Duration) (chaos.Changes, error) {
	on, err := f.targets(ctx, r, st)
	if err != nil {
		return nil, err
	}
	change, err := f.change(name, on, lasts)
	return chaos.Changes{change}, err
}

// change returns the change at the proxy.
func (f *messageFault) change(name string, on chaos.Targets, lasts Duration) (chaos.AddFault, error) {
	value, err := asJSON(f.Value)
	return chaos.AddFault{Targets: on, Fault: fault.Fault{
		Name: name, Type: f.faultType, Kind: f.Kind, Method: f.Method, Match: f.Match, Probability: f.Probability, Nth: f.Nth, Count: f.Count,
		DelayMS: milliseconds(f.Delay), JitterMS: milliseconds(f.Jitter), Distribution: f.Distribution, Copies: f.Copies,
		Window: f.Window, WindowMS: milliseconds(f.WindowTime), Field: f.Field, Value: value, DurationMS: int64(milliseconds(lasts)),
	}}, err
}

// asJSON returns a value of a file as JSON; nil if there is none.
func asJSON(n yaml.Node) (json.RawMessage, error) {
	if n.IsZero() {
		return nil, nil
	}
	var value any
	if err := n.Load(&value); err != nil {
		return nil, err
	}
	return json.Marshal(value)
}

// release sends the messages that a hold fault has kept. Its value is the name of the `hold` step. The fault stays active.
type release string

func (c *release) validate(v value, _ *Step) {
	v.namesStep(string(*c), "hold", func(st *Step) bool { return st.key == fault.Hold })
}

func (c *release) changes(_ context.Context, r *run, _ *Step, _ string, _ Duration) (chaos.Changes, error) {
	_, err := r.ledger.active(string(*c))
	return chaos.Changes{chaos.Release{Name: string(*c)}}, err
}

func (c *release) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	changes, err := c.changes(ctx, r, st, "", 0)
	if err != nil {
		return nil, err
	}
	r.setMark()
	return nil, r.net.apply(ctx, changes...)
}
