package checktest

import (
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// OK makes an answered operation of one attempt. Times are in seconds.
func OK(id int, client string, kind load.Kind, key string, from, to float64) load.Operation {
	op := load.Operation{
		ID: id, Client: client, Kind: kind, Key: key, Session: client, Seq: uint64(id),
		Call: int64(from * float64(time.Second)), Return: int64(to * float64(time.Second)), Outcome: load.OK,
	}
	op.Attempts = []load.Attempt{{Node: "n2", URL: "http://n2", Call: op.Call, Return: op.Return, Status: 200, Outcome: load.OK}}
	return op
}

// Wrote makes op a write that became the log entry with this index and term; 0: the system has none.
func Wrote(op load.Operation, input string, index, term uint64) load.Operation {
	op.Input, op.Index, op.Revision, op.Term = input, index, index, term
	op.Swapped = op.Kind == load.CAS
	return op
}

// ReadOf makes op a read of a value at a revision; 0: the key is absent.
func ReadOf(op load.Operation, output string, revision uint64) load.Operation {
	op.Output, op.Found, op.Revision = output, revision != 0, revision
	return op
}

// Show returns a finding for the message of a failed test.
func Show(f check.Finding) string {
	return string(f.Verdict) + ": " + f.Summary + "\n" + strings.Join(f.Evidence, "\n")
}
