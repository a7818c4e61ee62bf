package chaos

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
)

// Change is one change of a proxy's state, such as Heal or AddFault. Changes that take effect together, atomically, form a step.
// Server.Apply, a batch and the firing of a trigger each make one step. kinds.go lists all types of change.
type Change interface {
	// Validate reports what is wrong with the change itself. It needs no running proxy, and so cannot tell whether the links and
	// nodes that it names exist.
	Validate() error
}

// ChangeOf is a Change whose result has type R. The result is also the response of the control API.
type ChangeOf[R any] interface {
	Change
	// apply makes the change in st.state. Effects outside st.state go into st.undo, st.finish or st.after (see step).
	apply(st *step) (R, error)
}

// Applier is a Server or a Client.
type Applier interface {
	applyOne(ctx context.Context, c Change) (any, error)
}

// Do makes one change and returns its result.
func Do[R any](ctx context.Context, on Applier, c ChangeOf[R]) (R, error) {
	result, err := on.applyOne(ctx, c)
	typed, _ := result.(R)
	return typed, err
}

// Changes are changes of one step. In JSON, each is an object with one field, named after the kind of change:
// [{"heal": {"name": "split"}}, {"reset": {}}].
type Changes []Change

// Applied is a step that has taken effect.
type Applied struct {
	At      time.Time `json:"at"`
	Cause   string    `json:"cause"` // CauseControl, …
	Changes Changes   `json:"changes"`
	Results []any     `json:"results"` // the result of each change; nil if it has none
}

// The causes of a step.
const (
	CauseControl = "control"  // the control API, or Server.Apply
	CauseExpiry  = "expiry"   // the duration of a toxic, a message fault or a partition ended
	CauseTrigger = "trigger " // a trigger, whose name follows
	CauseReplay  = "replay"   // a record is being replayed
)

// MarshalJSON implements json.Marshaler.
func (c Changes) MarshalJSON() ([]byte, error) {
	named := make([]map[string]Change, 0, len(c))
	for _, change := range c {
		k, err := kindOf(change)
		if err != nil {
			return nil, err
		}
		named = append(named, map[string]Change{k.name: change})
	}
	return encode(named)
}

// maxNesting limits the JSON depth of changes, which grows when triggers add triggers.
// Deep nesting is slow, because each level is parsed again for every level around it.
const maxNesting = 64

var errOneField = errors.New("a change must have exactly one field, such as heal_all or add_toxic")

// UnmarshalJSON implements json.Unmarshaler.
func (c *Changes) UnmarshalJSON(text []byte) error {
	if nesting(text) > maxNesting {
		return fmt.Errorf("changes are nested more than %d deep: use fewer triggers that add triggers", maxNesting)
	}
	var named []map[string]json.RawMessage
	if err := json.Unmarshal(text, &named); err != nil {
		return err
	}
	all := make(Changes, 0, len(named))
	for i, fields := range named {
		change, err := readChange(fields)
		if err != nil {
			return placed(err, i, len(named))
		}
		all = append(all, change)
	}
	*c = all
	return nil
}

// ParseChange reads a change from the name of its kind, such as "heal", and a JSON object with its fields. An unknown kind or field is
// an error. It does not call Validate.
func ParseChange(name string, fields []byte) (Change, error) {
	return readChange(map[string]json.RawMessage{name: fields})
}

// readChange reads an object with one field.
func readChange(fields map[string]json.RawMessage) (Change, error) {
	for name, text := range fields {
		k, err := kindNamed(name)
		if err != nil {
			return nil, err
		}
		if len(fields) == 1 && string(text) != "null" {
			return k.read(text, strict)
		}
	}
	return nil, errOneField
}

// placed adds the position of the failed change to an error.
func placed(err error, i, of int) error {
	if of == 1 {
		return err
	}
	if e, ok := errors.AsType[*Error](err); ok {
		return e.more(" (change %d of %d; none was made)", i+1, of)
	}
	return fmt.Errorf("%w (change %d of %d; none was made)", err, i+1, of)
}

// strictness says what happens to unknown fields.
type strictness bool

const (
	lenient strictness = false // they are ignored, as Toxiproxy does
	strict  strictness = true  // they are an error
)

func decode(text []byte, v any, s strictness) error {
	d := json.NewDecoder(bytes.NewReader(text))
	if s == strict {
		d.DisallowUnknownFields()
	}
	return d.Decode(v)
}

// encode returns body as JSON, with "->" left readable and no newline at the end.
func encode(body any) ([]byte, error) {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	err := e.Encode(body)
	return []byte(strings.TrimSuffix(text.String(), "\n")), err
}

// nesting returns how deep the arrays and objects in text are nested. text must be JSON.
func nesting(text []byte) (deepest int) {
	depth, quoted := 0, false
	for i := 0; i < len(text); i++ {
		switch b := text[i]; {
		case quoted && b == '\\':
			i++
		case b == '"':
			quoted = !quoted
		case quoted:
		case b == '{', b == '[':
			depth++
			deepest = max(deepest, depth)
		case b == '}', b == ']':
			depth--
		}
	}
	return deepest
}
