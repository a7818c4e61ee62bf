package ctl

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"whitewater/pkg/chaos"
)

// change makes one change of any kind that package chaos lists. So a new kind of change needs no code in this package.
func change(ctx context.Context, s *session, args []string) error {
	body, err := object(args[1:])
	if err != nil {
		return err
	}
	c, err := chaos.ParseChange(args[0], body)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return usagef("field %q cannot be a JSON %s: write NAME=TEXT for a string, and NAME:=JSON for other values", wrong.Field, wrong.Value)
	}
	if err != nil {
		return usageError{err.Error()}
	}
	applied, err := s.client.Apply(ctx, c)
	if err != nil {
		return err
	}
	if applied.Results[0] == nil {
		return s.done("Made change %s", args[0])
	}
	return s.answer(applied.Results[0], "Made change %s", args[0])
}

// object builds a JSON object from arguments. NAME=TEXT gives a string, and NAME:=JSON gives any value. This is HTTPie's notation.
func object(args []string) ([]byte, error) {
	values := make(map[string]any)
	for _, arg := range args {
		name, value, ok := strings.Cut(arg, "=")
		name, isJSON := strings.CutSuffix(name, ":")
		switch {
		case !ok || name == "":
			return nil, usagef("field %q: write NAME=TEXT or NAME:=JSON, such as link=db or enabled:=false", arg)
		case values[name] != nil:
			return nil, usagef("field %q is given twice: remove one", name)
		case !isJSON:
			values[name] = value
		case json.Valid([]byte(value)):
			values[name] = json.RawMessage(value)
		default:
			return nil, usagef("field %q: the value after := must be JSON; for a string, write %s=%s", arg, name, value)
		}
	}
	return json.Marshal(values)
}
