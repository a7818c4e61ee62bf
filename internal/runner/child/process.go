package child

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"

	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/system"
)

// Options describe a child.
type Options struct {
	Name   string // its argv[0], under which the program has registered a helper
	System *system.System
	Dir    string // the folder of the nodes
	Stderr io.Writer
	Files  []*os.File // see [Inherited]
}

// Process is a child, as its parent sees it.
type Process struct {
	site    site
	cmd     *exec.Cmd
	input   io.Closer
	sender  sender
	reports *json.Decoder
}

// Start starts a child, which then waits for [Process.Request].
func Start(o Options) (*Process, error) {
	cmd := machine.Site(o.Name)
	cmd.Stderr = o.Stderr
	cmd.ExtraFiles = o.Files
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	s, err := newSite(o.System, o.Dir)
	if err := errors.Join(inErr, outErr, err); err != nil {
		return nil, err
	}
	if err := s.start(cmd); err != nil {
		return nil, err
	}
	return &Process{site: s, cmd: cmd, input: in, sender: sender{to: json.NewEncoder(in)}, reports: json.NewDecoder(out)}, nil
}

// Request tells the child what to do. Until stop is called, the end of ctx interrupts the child. Call stop also after an error.
func (p *Process) Request(ctx context.Context, request any) (stop func() bool, err error) {
	err = p.sender.send(opening[any]{Site: p.site, Request: request})
	return context.AfterFunc(ctx, p.Interrupt), err
}

// Answer sends an answer. It drops it if the child has ended, which Receive shows.
func (p *Process) Answer(answer any) { _ = p.sender.send(later[any]{Answer: answer}) }

// Interrupt ends the child's context, unless the child has ended.
func (p *Process) Interrupt() { _ = p.sender.send(later[any]{Interrupt: true}) }

// Receive reads the next report. It returns an error once the child has ended.
func (p *Process) Receive(report any) error { return p.reports.Decode(report) }

// Close ends the messages to the child, so that it ends at once.
func (p *Process) Close() error { return p.input.Close() }

// Wait waits for the end of the child.
func (p *Process) Wait() error { return p.site.wait(p.cmd) }
