package workload

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"whitewater/pkg/harness/load"
)

func kafka() Workload {
	return Workload{
		Name:       "kafka",
		Words:      "send messages to logs, poll them, and commit their offsets",
		Operations: []Operation{{Kind: load.Send, Weight: 8}, {Kind: load.Poll, Weight: 7}, {Kind: load.Assign, Weight: 1}},
		Clients: func(o load.Options) load.Workload {
			keys := newHotKeys(o)
			return load.Workload{Final: &logReads{unseen: map[logMessage]bool{}}, Generator: func(c load.Client) load.Generator {
				return &consumer{client: c, keys: keys, weights: load.NewWeights(c.Options.Mix, load.Send, load.Poll, load.Assign)}
			}}
		},
	}
}

// assignedLogs is how many logs a consumer polls at a time.
const assignedLogs = 4

// consumer is a client of logs. As in Maelstrom, it polls a log that is new to it from the beginning, whatever has been committed.
type consumer struct {
	client  load.Client
	keys    *hotKeys
	weights load.Weights
	next    load.Offsets // of the assigned logs
}

func (c *consumer) Next(t load.Turn) load.Operation {
	switch kind := c.weights.Draw(c.client.Rand); {
	case kind == load.Send && !t.ReadsOnly:
		return load.Operation{Kind: load.Send, Key: strconv.Itoa(c.keys.draw(c.client.Rand, true)), Input: strconv.Itoa(t.ID)}
	case kind != load.Assign && len(c.next) > 0:
		return load.Operation{Kind: load.Poll, Input: load.LogText(c.next), ReadOnly: true}
	}
	wanted := load.Offsets{}
	for _, key := range c.keys.hottest(assignedLogs) {
		wanted[strconv.Itoa(key)] = 0
	}
	return load.Operation{Kind: load.Assign, Input: load.LogText(wanted), ReadOnly: true}
}

func (c *consumer) Learn(op load.Operation) {
	switch {
	case op.Outcome != load.OK:
	case op.Kind == load.Poll:
		advance(c.next, op)
	case op.Kind == load.Assign:
		assigned := load.FromLogText[load.Offsets](op.Input)
		for key := range assigned {
			assigned[key] = c.next[key]
		}
		c.next = assigned
	}
}

// advance moves offsets past the messages of a poll, and reports whether any has moved.
func advance(next load.Offsets, poll load.Operation) (moved bool) {
	for key, pairs := range load.FromLogText[load.Polled](poll.Output) {
		for _, pair := range pairs {
			if from, asked := next[key]; asked && pair[0] >= from {
				next[key], moved = pair[0]+1, true
			}
		}
	}
	return moved
}

// logReads polls every log at every node from its beginning, and again while an acknowledged message has been in no poll. Its last
// operation is an Assign, which tells the check that it has not been cut short.
type logReads struct {
	keys   load.KeySet
	unseen map[logMessage]bool // false: it was polled before its acknowledgement was recorded
	sends  int
}

type logMessage struct{ key, text string }

func (f *logReads) Observe(op load.Operation) {
	if op.Kind == load.Send {
		f.keys.Add(op.Key)
		m := logMessage{op.Key, op.Input}
		if _, polled := f.unseen[m]; !polled && op.Outcome == load.OK {
			f.unseen[m] = true
		}
		f.sends++
	}
	for key, pairs := range load.FromLogText[load.Polled](op.Output) {
		for _, pair := range pairs {
			f.unseen[logMessage{key, strconv.FormatInt(pair[1], 10)}] = false
		}
	}
}

func (f *logReads) Read(ctx context.Context, r *load.Readers) error {
	const pause = 100 * time.Millisecond
	var readers []*logReader
	for _, node := range r.Nodes() {
		reader := &logReader{Reader: r.At(node.ID), node: node.ID}
		defer reader.Close()
		for keys := range slices.Chunk(slices.Collect(f.keys.All()), keysPerRead) {
			reader.groups = append(reader.groups, load.Offsets{})
			for _, key := range keys {
				reader.groups[len(reader.groups)-1][key] = 0
			}
		}
		readers = append(readers, reader)
	}
	for {
		var errs []error
		for _, reader := range readers {
			errs = append(errs, reader.toEnd(ctx, f))
		}
		err := errors.Join(errs...)
		if err == nil && !slices.Contains(slices.Collect(maps.Values(f.unseen)), true) || ctx.Err() != nil {
			return f.end(ctx, readers, err)
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// end records the last operation, if each node has been read to its end at least once.
func (f *logReads) end(ctx context.Context, readers []*logReader, err error) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return ctx.Err()
	}
	if len(readers) == 0 || slices.ContainsFunc(readers, func(r *logReader) bool { return !r.ended }) {
		return err
	}
	last := load.Operation{Kind: load.Assign, Input: "{}", ReadOnly: true}
	if groups := readers[0].groups; len(groups) > 0 {
		last.Input = load.LogText(groups[0])
	}
	readers[0].Record(readers[0].Do(context.WithoutCancel(ctx), last))
	return nil
}

// logReader reads all logs at one node.
type logReader struct {
	*load.Reader
	node   string
	groups []load.Offsets // where to go on, for the logs of each poll
	polls  int            // that have brought messages
	ended  bool           // it has reached the end of all logs, at some time
}

// toEnd polls until no log has a further message. It records only the polls that bring some, so that the others do not pass for progress.
func (r *logReader) toEnd(ctx context.Context, f *logReads) error {
	for _, next := range r.groups {
		for moved := true; moved; {
			op := r.Do(ctx, load.Operation{Kind: load.Poll, Input: load.LogText(next), ReadOnly: true})
			if op.Outcome != load.OK {
				return fmt.Errorf("the logs were not read at %s: %s", r.node, load.FirstProblem([]load.Operation{op}, ""))
			}
			if moved = advance(next, op); !moved {
				break
			}
			r.Record(op)
			f.Observe(op)
			if r.polls++; r.polls > f.sends {
				return fmt.Errorf("the logs at %s have more messages than were sent", r.node)
			}
		}
	}
	r.ended = true
	return nil
}
