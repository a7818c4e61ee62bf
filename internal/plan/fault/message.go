package fault

import (
	"context"
	"encoding/json"
	"time"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	message "whitewater/pkg/chaos/fault"
)

// Message is a fault of single messages: drop, delay and the other types of package chaos/fault.
type Message struct {
	onLinks
	Type string // the type, which is the action's key

	Ends         `yaml:",inline"`
	Kind         string            `yaml:"kind"`         // request (default) or response
	Method       string            `yaml:"method"`       // default: any
	Match        string            `yaml:"match"`        // an expression over the fields of the body
	Probability  *float64          `yaml:"probability"`  // default 1
	Nth          uint64            `yaml:"nth"`          // only the n-th such message of each link
	Count        uint64            `yaml:"count"`        // at most this many messages of each link
	Delay        yamlfile.Duration `yaml:"delay"`        // used by delay and duplicate
	Jitter       yamlfile.Duration `yaml:"jitter"`       // used by delay and duplicate
	Distribution string            `yaml:"distribution"` // distribution of the delay; default uniform: delay ± jitter
	Copies       int               `yaml:"copies"`       // for duplicate: number of copies; default 1
	Window       int               `yaml:"window"`       // for reorder: messages to collect; default 4
	WindowTime   yamlfile.Duration `yaml:"window_time"`  // for reorder: longest time to collect; default 100ms
	Field        string            `yaml:"field"`        // for corrupt: the field to change
	Value        yaml.Node         `yaml:"value"`        // for corrupt: the new value; default: one bit flips
}

func (f *Message) Key() string             { return f.Type }
func (f *Message) Does() string            { return f.texts()[0] }
func (f *Message) Words() stage.Words      { return networkWords(f.texts()[1]) }
func (f *Message) Needs() []system.Ability { return append(f.needs(), system.Messages) }

// SelectedMethod implements [stage.OfMethod].
func (f *Message) SelectedMethod() string { return f.Method }

// texts returns what the type of fault does, for the manual and for reports.
func (f *Message) texts() [2]string {
	return map[string][2]string{
		message.Drop:      {"loses messages", "messages were lost"},
		message.Error:     {"answers messages with an error", "messages were answered with errors"},
		message.Delay:     {"delays messages; later ones overtake them", "messages were delayed"},
		message.Duplicate: {"sends copies of requests", "messages were duplicated"},
		message.Reorder:   {"collects messages and sends them in another order", "messages were reordered"},
		message.Hold:      {"keeps messages until `release` or `heal`", "messages were held back"},
		message.Corrupt:   {"changes a field of messages", "messages were corrupted"},
	}[f.Type]
}

func (f *Message) Validate(v stage.Value) {
	f.Ends.validate(v)
	change, err := f.change("x", chaos.AllLinks(), 0)
	if err == nil {
		err = change.Validate()
	}
	v.Rejected(err)
}

func (f *Message) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return nil, startOnLinks(ctx, s, st, f)
}

func (f *Message) Changes(ctx context.Context, s *stage.Stage, st stage.Step, name string, lasts time.Duration) (chaos.Changes, error) {
	on, err := f.targets(ctx, s, st)
	if err != nil {
		return nil, err
	}
	change, err := f.change(name, on, lasts)
	return chaos.Changes{change}, err
}

// change returns the change at the proxy.
func (f *Message) change(name string, on chaos.Targets, lasts time.Duration) (chaos.AddFault, error) {
	value, err := asJSON(f.Value)
	return chaos.AddFault{Targets: on, Fault: message.Fault{
		Name: name, Type: f.Type, Kind: f.Kind, Method: f.Method, Match: f.Match, Probability: f.Probability, Nth: f.Nth, Count: f.Count,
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

func (f *Message) Moves() []stage.Move {
	weight, drawn := map[string]int{message.Drop: 1, message.Delay: 2, message.Duplicate: 1, message.Reorder: 1}[f.Type]
	if !drawn {
		return nil
	}
	return []stage.Move{{Weight: weight, Draw: f.draw, Needs: []system.Ability{system.Messages}, LeastNodes: 2, Unfair: f.unfair}}
}

func (f *Message) unfair(sys *system.System) string {
	if f.Type == message.Duplicate && sys.Traits().NoDuplicates {
		return "Maelstrom's network delivers no message twice"
	}
	return ""
}

// draw starts a fault of this type on all links.
func (f *Message) draw(e *stage.Episode) {
	drawn := &Message{Type: f.Type, Probability: new(stage.OneOf(e.Dice, 0.1, 0.3, 0.6))}
	if f.Type == message.Delay || f.Type == message.Duplicate {
		drawn.Delay = yamlfile.Duration(e.Between(0.02, 1))
		drawn.Jitter = drawn.Delay
	}
	if f.Type != message.Duplicate && e.Chance(0.4) {
		drawn.Kind = "response"
	}
	e.Start(drawn)
	e.Pause(0.3, 1)
}
