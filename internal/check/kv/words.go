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
		if op.Expect == 0 {
			return fmt.Sprintf("cas(%s, %s if it is absent)", op.Key, op.Input)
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
		return call + Shorten(op.Output) + atRevision(op.Revision)
	case op.Kind == load.Delete && !op.Found:
		return call + "absent"
	case op.Kind == load.CAS && !op.Swapped && op.Revision == 0:
		return call + "refused"
	case op.Kind == load.CAS && !op.Swapped:
		return fmt.Sprintf("%srefused, the key is at revision %d", call, op.Revision)
	case op.Revision == 0:
		return call + "ok"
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

// atRevision returns " at revision 7", or nothing for a system without revisions.
func atRevision(revision uint64) string {
	if revision == 0 {
		return ""
	}
	return fmt.Sprintf(" at revision %d", revision)
}

// words returns a preposition with its node, or nothing if the node is not known.
func words(preposition, node string) string {
	if node == "" {
		return ""
	}
	return preposition + " " + node
}
