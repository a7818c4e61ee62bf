package maelstrom

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"

	"whitewater/pkg/wire"
)

const (
	methodUntyped = "message" // method for messages whose body has no type
	fieldSrc      = "$src"    // extra field for the message's src, which may differ from the node that sends it
	// fieldText is an extra field with the body as it was written. MessagePack would change some values, such as 1.0 and large numbers.
	fieldText = "$text"
)

// limits are the fault proxy's limits for a frame. The proxy closes the connection if a frame exceeds them.
var limits = wire.Limits{}.WithDefaults()

// encode returns a message as the frame of a request. All requests have the id 0, because responses need not be matched to requests.
func encode(m Message) ([]byte, error) {
	argument, err := encodeArgument(m)
	if err != nil {
		return nil, err
	}
	method := cmp.Or(m.header().Type, methodUntyped)
	frame := wire.AppendRequest(nil, 0, method, argument)
	if _, err := wire.ParseFrame(frame); err != nil {
		return nil, fmt.Errorf("type %q: %w", method, err)
	}
	if len(frame) > limits.MaxFrameBytes {
		return nil, fmt.Errorf("it has %d bytes, but the limit is %d: send less at a time", len(frame), limits.MaxFrameBytes)
	}
	return frame, nil
}

// encodeArgument returns the fields of a body for the proxy to select by, and the extra ones. If the proxy could not read the former,
// it returns only the latter.
func encodeArgument(m Message) ([]byte, error) {
	const headRoom = 512 // for the rest of the frame
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(m.Body, &fields); err != nil {
		return nil, err
	}
	with := func(fields map[string]json.RawMessage) ([]byte, error) {
		fields[fieldSrc], fields[fieldText] = appendName(nil, m.Src), appendName(nil, string(m.Body))
		text, err := json.Marshal(fields)
		if err != nil {
			return nil, err
		}
		return wire.AppendJSON(nil, text)
	}
	argument, err := with(fields)
	if _, values, ok := wire.Skip(argument); err == nil && ok && values < limits.MaxValues-headRoom && len(argument) < limits.MaxFrameBytes-headRoom {
		return argument, nil
	}
	return with(map[string]json.RawMessage{})
}

// decode converts the argument of a request back to a message, addressed to dest. If a fault has changed a field, the message has that change.
func decode(dest string, argument []byte) (Message, error) {
	field := func(name string) string {
		value, _ := wire.Field(argument, name)
		text, _ := wire.String(value)
		return text
	}
	m := Message{Src: field(fieldSrc), Dest: dest, Body: json.RawMessage(field(fieldText))}
	if again, err := encodeArgument(m); err == nil && bytes.Equal(again, argument) {
		return m, nil
	}
	text, err := wire.ToJSON(argument)
	if err != nil {
		return Message{}, err
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(text, &fields); err != nil {
		return Message{}, err
	}
	delete(fields, fieldSrc)
	delete(fields, fieldText)
	return newMessage(m.Src, dest, fields), nil
}
