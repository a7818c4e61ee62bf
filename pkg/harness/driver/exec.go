package driver

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"whitewater/pkg/harness/load"
)

// Exec is the driver of a client program that the user writes, in any language. Each client of the load runs a process of its own. The
// process reads one operation per line from its standard input, and writes one answer per line to its standard output: docs/system-files.md
// has the format.
type Exec struct {
	Command    []string    // program and arguments
	Operations []load.Kind // what the program can do; nil: everything
}

// Kinds implements load.Driver.
func (d Exec) Kinds() []load.Kind {
	if d.Operations == nil {
		return load.Kinds()
	}
	return d.Operations
}

// check returns an error if the program does not become ready.
func (d Exec) check(ctx context.Context) error {
	p, err := startProgram(d.Command)
	if err != nil {
		return err
	}
	defer p.kill()
	ctx, cancel := context.WithTimeout(ctx, startTime)
	defer cancel()
	return p.awaitReady(ctx)
}

// Connect implements load.Driver.
func (d Exec) Connect() load.Conn { return &execConn{command: d.Command} }

const (
	startTime    = 20 * time.Second
	restartPause = 500 * time.Millisecond
)

type execConn struct {
	command []string
	program *program // nil: not started
}

// Close implements load.Conn.
func (c *execConn) Close() {
	if c.program != nil {
		c.program.kill()
		c.program = nil
	}
}

// execOperation is a line that the program reads.
type execOperation struct {
	Op     load.Kind `json:"op"`
	Key    string    `json:"key"`
	Value  string    `json:"value"`
	Expect *string   `json:"expect"` // cas: nil means that the key must not exist
	URL    string    `json:"url"`
}

// execAnswer is a line that the program writes.
type execAnswer struct {
	Outcome load.Outcome    `json:"outcome"`
	Value   json.RawMessage `json:"value"`   // get: a string; null: the key does not exist
	Changed *bool           `json:"changed"` // cas, delete
	Error   string          `json:"error"`
}

// Do implements load.Conn. After a missing or wrong answer the process is killed, so that a late answer cannot be mistaken for the next
// one. The next operation starts a new process.
func (c *execConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	if c.program == nil || c.program.hasEnded() {
		c.Close()
		p, err := startProgram(c.command)
		if err != nil {
			return load.Reply{Outcome: load.Refused, Local: true, Err: err.Error()}
		}
		c.program = p
	}
	if err := c.program.awaitReady(ctx); err != nil {
		return load.Reply{Outcome: load.Refused, Local: true, Err: err.Error()}
	}
	line := execOperation{Op: op.Kind, Key: op.Key, Value: op.Input, URL: node.URL}
	if op.Kind == load.CAS && op.ExpectValue != "" {
		line.Expect = &op.ExpectValue
	}
	text, err := json.Marshal(line)
	if err != nil {
		panic(fmt.Sprintf("driver: encode an operation: %v", err)) // it is made of strings
	}
	answer, err := c.program.ask(ctx, text)
	if err == nil {
		var reply load.Reply
		if reply, err = readAnswer(answer, op); err == nil {
			return reply
		}
	}
	c.Close()
	pause(ctx)
	return load.Reply{Outcome: load.Unknown, Err: err.Error()}
}

// pause limits how often a faulty program is started again.
func pause(ctx context.Context) {
	select {
	case <-time.After(restartPause):
	case <-ctx.Done():
	}
}

// readAnswer copies the program's answer into the operation.
func readAnswer(line []byte, op *load.Operation) (load.Reply, error) {
	var a execAnswer
	if err := json.Unmarshal(line, &a); err != nil {
		return load.Reply{}, fmt.Errorf("the client program wrote %s, which is not an answer (%w): write a line of JSON for each operation, and everything else to standard error",
			excerpt(line), err)
	}
	wrong := func(rule string) (load.Reply, error) {
		return load.Reply{}, fmt.Errorf("the client program answered %s to %s: %s", excerpt(line), op.Kind, rule)
	}
	switch a.Outcome {
	case load.OK:
	case load.Refused, load.Unknown:
		return load.Reply{Outcome: a.Outcome, Err: a.Error}, nil
	default:
		return wrong(`outcome must be "ok", "refused" or "unknown"`)
	}
	switch op.Kind {
	case load.Get:
		var value *string
		if err := json.Unmarshal(a.Value, &value); err != nil {
			return wrong("value must be a string, or null if the key does not exist")
		}
		if op.Found = value != nil; op.Found {
			op.Output = *value
		}
	case load.CAS, load.Delete:
		if a.Changed == nil {
			return wrong("changed must be true or false")
		}
		op.Swapped, op.Found = op.Kind == load.CAS && *a.Changed, op.Kind == load.Delete && *a.Changed
	}
	return load.Reply{Outcome: load.OK}, nil
}
