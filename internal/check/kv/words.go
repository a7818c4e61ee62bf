package kv

import (
	"fmt"

	"whitewater/pkg/harness/load"
)

// CallText returns an operation without its response, as in "cas(r0, v2 if at revision 7)".
func CallText(op load.Operation) string {
	switch op.Kind {
	case load.Put, load.Append:
		return fmt.Sprintf("%s(%s, %s)", op.Kind, op.Key, op.Input)
	case load.CAS:
		if op.ExpectValue != "" {
			return fmt.Sprintf("cas(%s, %s if it is %q)", op.Key, op.Input, op.ExpectValue)
		}
		return fmt.Sprintf("cas(%s, %s if at revision %d)", op.Key, op.Input, op.Expect)
	}
	return fmt.Sprintf("%s(%s)", op.Kind, op.Key)
}

// Describe returns an operation with its response, as in `get(r0) -> "v1" at revision 2`.
func Describe(op load.Operation) string {
	call := CallText(op) + " -> "
	switch {
	case op.Outcome != load.OK:
		return call + string(op.Outcome)
	case op.Kind == load.Get && !op.Found:
		return call + "absent"
	case op.Kind == load.Get:
		return fmt.Sprintf("%s%s at revision %d", call, Shorten(op.Output), op.Revision)
	case op.Kind == load.CAS && !op.Swapped:
		return fmt.Sprintf("%srefused, the key is at revision %d", call, op.Revision)
	}
	return fmt.Sprintf("%srevision %d", call, op.Revision)
}

// Shorten keeps the end of a long value, where the last append is.
func Shorten(value string) string {
	const most = 60
	if len(value) <= most {
		return fmt.Sprintf("%q", value)
	}
	return fmt.Sprintf("…%q", value[len(value)-most:])
}
