package exec

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

const driverName = "exec"

// Description describes the driver.
func Description() driver.Description {
	return driver.Description{
		Name: driverName, URL: "${listen.client}",
		Keys:  driver.Keys{"command": checkCommand, "operations": checkOperations, "isolation": driver.CheckIsolation},
		Kinds: func(s driver.Spec) []load.Kind { return workload.Offered(Exec{Operations: s.Operations}) },
	}
}

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: driverName,
		Try:  try,
		New: func(s driver.Spec, _ driver.Options) (load.Driver, error) {
			return Exec{Command: s.Command, Isolation: s.Isolation, Operations: s.Operations}, nil
		},
	}
}

func checkCommand(s driver.Spec, v yamlfile.Value) {
	if len(s.Command) == 0 {
		v.Wrong("missing: write the client program and its arguments, such as [python3, \"${here}/client.py\"]")
	}
}

func checkOperations(s driver.Spec, v yamlfile.Value) {
	for i, kind := range s.Operations {
		yamlfile.OneOf(v.At(i), "operation", kind, workload.Kinds())
	}
}

// Exec implements load.Driver.
type Exec struct {
	Command    []string    // program and arguments
	Operations []load.Kind // what the program can do; nil: the operations on keys
	Isolation  string      // passed on with each transaction
}

// Kinds implements load.Driver.
func (d Exec) Kinds() []load.Kind {
	if d.Operations == nil {
		return load.Kinds()
	}
	return d.Operations
}

// try returns an error if the program does not become ready.
func try(ctx context.Context, s driver.Spec) error {
	p, err := startProgram(s.Command, route.Of(ctx))
	if err != nil {
		return err
	}
	defer p.kill()
	ctx, cancel := context.WithTimeout(ctx, startTime)
	defer cancel()
	return p.awaitReady(ctx)
}

// Connect implements load.Driver.
func (d Exec) Connect() load.Conn { return &execConn{command: d.Command, isolation: d.Isolation} }

const (
	startTime    = 20 * time.Second
	restartPause = 500 * time.Millisecond
)

type execConn struct {
	command   []string
	isolation string
	program   *program // nil: not started
}

// Close implements load.Conn.
func (c *execConn) Close() {
	if c.program != nil {
		c.program.kill()
		c.program = nil
	}
}

// Renew implements load.Renewer. The process stays: it must leave a connection itself after an unknown outcome, and Do discards its late
// answer.
func (c *execConn) Renew() {}

// execOperation is a line that the program reads.
type execOperation struct {
	Op     load.Kind    `json:"op"`
	Key    string       `json:"key"`
	Value  string       `json:"value"`
	Expect *string      `json:"expect"` // cas: nil means that the key must not exist
	URL    string       `json:"url"`
	Micro  []load.Micro `json:"micro,omitempty"`

	To        string `json:"to,omitempty"` // transfer: the account that Key pays
	Amount    int64  `json:"amount,omitempty"`
	Isolation string `json:"isolation,omitempty"`
}

// Do implements load.Conn. A process that is late gets no operation until it has answered, so that its answer cannot be mistaken for the
// next one. After a wrong answer, or none at all, it is killed, and the next operation starts a new one.
func (c *execConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	if c.program != nil && c.program.isLate() {
		if err := c.program.awaitLate(ctx); err != nil {
			return load.Reply{Outcome: load.Refused, Local: true, Err: err.Error()}
		}
		return load.Reply{Outcome: load.Refused, Prepared: true, Next: node.URL} // the operation gets a time limit of its own
	}
	if c.program == nil || c.program.hasEnded() {
		c.Close()
		p, err := startProgram(c.command, route.Of(ctx))
		if err != nil {
			return load.Reply{Outcome: load.Refused, Local: true, Err: err.Error()}
		}
		c.program = p
	}
	if err := c.program.awaitReady(ctx); err != nil {
		return load.Reply{Outcome: load.Refused, Local: true, Err: err.Error()}
	}
	line := execOperation{Op: op.Kind, Key: op.Key, Value: op.Input, URL: route.Of(ctx).Rewrite(node.URL), Micro: op.Micro}
	if driver.IsTransaction(op) {
		line.To, line.Amount = op.Payment()
		line.Isolation = cmp.Or(c.isolation, driver.Isolations()[0])
	}
	if op.Kind == load.CAS && op.ExpectValue != "" {
		line.Expect = &op.ExpectValue
	}
	text, err := json.Marshal(line)
	if err != nil {
		panic(fmt.Sprintf("driver: encode an operation: %v", err)) // it is made of strings and numbers
	}
	answer, err := c.program.ask(ctx, text)
	if err == nil {
		var reply load.Reply
		if reply, err = readAnswer(answer, op); err == nil {
			return reply
		}
	}
	if !c.program.isLate() {
		c.Close()
		pause(ctx)
	}
	return load.Reply{Outcome: load.Unknown, Err: err.Error()}
}

// pause limits how often a faulty program is started again.
func pause(ctx context.Context) {
	select {
	case <-time.After(restartPause):
	case <-ctx.Done():
	}
}
