package node

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"reflect"
	"strings"
)

// Call says how one of the lab's RPCs appears on the wire, where scenarios look for the names from the Raft paper.
type Call struct {
	Name        string // such as AppendEntries
	Args, Reply Names
	Entry       Names // of each element of Entries
}

// Names maps the paper's name of a field to the lab's. The lab's name has dots if the field is in an inner struct.
type Names map[string]string

// Envelope is a request or a reply on the wire. It has the message twice: as fields for the proxy, and encoded by gob for the receiver.
// The lab's network uses gob, too, so a message arrives as it does there: with its Go types, and with nil for an empty list.
type Envelope map[string]any

// The keys of an Envelope that are not fields of the message. An exported field cannot have these names.
const (
	keyHandler = "handler" // of a request: the lab's name of the method
	keySender  = "sender"  // of a request: the name of the node
	keyGob     = "gob"
)

// seal returns the envelope of a message.
func seal(message any, names, entry Names) (Envelope, error) {
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(message); err != nil {
		return nil, err
	}
	fields, ok := plain(reflect.ValueOf(message)).(map[string]any)
	if !ok {
		fields = map[string]any{}
	}
	names.rename(fields)
	entries, _ := fields["Entries"].([]any)
	if _, wanted := names["Entries"]; wanted && entries == nil {
		fields["Entries"] = []any{} // the proxy counts heartbeats by their empty list
	}
	for _, e := range entries {
		if e, ok := e.(map[string]any); ok {
			entry.rename(e)
		}
	}
	fields[keyGob] = encoded.Bytes()
	return fields, nil
}

// open decodes the message into what "to" points to. Numbers and booleans of the envelope win, because the fault corrupt changes those.
func (e Envelope) open(to any, names Names) error {
	encoded, ok := e[keyGob].([]byte)
	if !ok {
		return errors.New("the message has no content")
	}
	if err := gob.NewDecoder(bytes.NewReader(encoded)).Decode(to); err != nil {
		return err
	}
	for name, value := range e {
		if own, renamed := names[name]; renamed {
			name = own
		}
		field, sent := fieldAt(reflect.ValueOf(to), name), reflect.ValueOf(value)
		if field.CanSet() && (field.CanInt() && (sent.CanInt() || sent.CanUint()) || field.Kind() == reflect.Bool && sent.Kind() == reflect.Bool) {
			field.Set(sent.Convert(field.Type()))
		}
	}
	return nil
}

// rename gives fields the paper's names.
func (n Names) rename(fields map[string]any) {
	renamed := map[string]any{}
	for name, own := range n {
		in, path := fields, strings.Split(own, ".")
		for _, outer := range path[:len(path)-1] {
			in, _ = in[outer].(map[string]any)
		}
		renamed[name] = in[path[len(path)-1]]
		delete(in, path[len(path)-1])
	}
	for name, value := range renamed {
		fields[name] = value
	}
}

// fieldAt returns the field with a name as in [Names], or the zero Value.
func fieldAt(v reflect.Value, name string) reflect.Value {
	for part := range strings.SplitSeq(name, ".") {
		for v.Kind() == reflect.Pointer {
			v = v.Elem()
		}
		if v.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		field, ok := v.Type().FieldByName(part)
		if !ok || len(field.Index) > 1 {
			return reflect.Value{}
		}
		v = v.Field(field.Index[0])
	}
	return v
}

// plain converts a value to maps, lists and scalars. Like gob, it leaves out unexported fields, channels and functions.
func plain(v reflect.Value) any {
	switch kind := v.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		return plain(v.Elem())
	case kind == reflect.Struct:
		fields := make(map[string]any, v.NumField())
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() {
				fields[field.Name] = plain(v.Field(i))
			}
		}
		return fields
	case kind == reflect.Map:
		fields := make(map[string]any, v.Len())
		for key, value := range v.Seq2() {
			fields[fmt.Sprint(key)] = plain(value)
		}
		return fields
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return v.Bytes()
	case kind == reflect.Slice || kind == reflect.Array:
		list := make([]any, v.Len())
		for i := range list {
			list[i] = plain(v.Index(i))
		}
		return list
	case v.CanInt():
		return v.Int()
	case v.CanUint():
		return v.Uint()
	case v.CanFloat():
		return v.Float()
	case kind == reflect.Bool:
		return v.Bool()
	case kind == reflect.String:
		return v.String()
	}
	return nil
}
