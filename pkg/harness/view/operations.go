package view

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"

	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
	"whitewater/pkg/harness/scenario"
)

// Limits on how much of the clients' history a Run keeps.
const (
	maxOperations = 100_000
	maxValueBytes = 2000 // longer values and error texts are shortened
)

// History reads all operations of a run's clients, and the time at which the clients began. All times are CLOCK_MONOTONIC nanoseconds.
func History(dir string) (operations []load.Operation, start int64, err error) {
	text, err := os.ReadFile(filepath.Join(dir, "result.json"))
	if err != nil {
		return nil, 0, err
	}
	var result scenario.Result
	if err := json.Unmarshal(text, &result); err != nil {
		return nil, 0, err
	}
	operations, err = readLines[load.Operation](filepath.Join(dir, "history.jsonl"))
	return operations, result.Start, err
}

// operations reads the history of the clients.
func (r *reader) operations() {
	path := filepath.Join(r.dir, "history.jsonl")
	all, err := readLines[load.Operation](path)
	if err != nil {
		r.missing("The history of the clients is missing: %v.", err)
	}
	slices.SortStableFunc(all, func(a, b load.Operation) int { return cmp.Compare(a.Call, b.Call) })
	named := map[int]bool{}
	for _, c := range r.run.Checks {
		for _, id := range c.Operations {
			named[id] = true
		}
	}
	r.run.Sampled = 1 + len(all)/maxOperations
	r.run.Operations = []Operation{}
	for i, op := range all {
		if i%r.run.Sampled == 0 || op.Outcome != load.OK || named[op.ID] {
			r.run.Operations = append(r.run.Operations, r.operation(op, named[op.ID]))
		}
	}
}

func (r *reader) operation(op load.Operation, named bool) Operation {
	o := Operation{
		ID: op.ID, Client: op.Client, Kind: op.Kind, Key: op.Key, Input: shorten(op.Input), Call: r.since(op.Call), Return: r.since(op.Ended()),
		Found: op.Found, Outcome: op.Outcome, Index: op.Index, Revision: op.Revision, Term: op.Term, Final: op.Final,
	}
	if named {
		o.Output = shorten(op.Output)
	}
	if n := len(op.Attempts); n > 0 {
		o.Node, o.Error = op.Attempts[n-1].Node, shorten(op.Attempts[n-1].Err)
	}
	if op.Outcome == load.Unknown && len(op.Attempts) == 0 {
		o.Return = r.run.End
	}
	return o
}

// shorten keeps the end of a long value, where the last append is.
func shorten(value string) string {
	if len(value) <= maxValueBytes {
		return value
	}
	return "…" + value[len(value)-maxValueBytes:]
}

// readLines reads a file with one JSON value in each line. On an error, it also returns the values read so far.
func readLines[T any](path string) (values []T, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	for lines := record.NewReader(bufio.NewReader(file)); ; {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return values, nil
		}
		if err != nil {
			return values, err
		}
		var value T
		if err := json.Unmarshal(line, &value); err != nil {
			return values, err
		}
		values = append(values, value)
	}
}
