package child

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"syscall"

	"whitewater/internal/system"
)

// Parent is the parent, as its child sees it.
type Parent struct {
	site   site
	sender sender
}

// Accept reads the parent's request. The context ends when the parent interrupts the child. "answered" gets each answer, on another
// goroutine. When the parent's messages end, so does this process.
func Accept[Request, Answer any](answered func(Answer)) (context.Context, *Parent, Request, error) {
	return accept[Request](os.Stdin, os.Stdout, answered, (*Parent).Leave)
}

func accept[Request, Answer any](in io.Reader, out io.Writer, answered func(Answer), leave func(*Parent)) (context.Context, *Parent, Request, error) {
	messages := json.NewDecoder(in)
	var first opening[Request]
	if err := messages.Decode(&first); err != nil {
		return nil, nil, first.Request, err
	}
	p := &Parent{site: first.Site, sender: sender{to: json.NewEncoder(out)}}
	ctx, interrupt := context.WithCancel(context.Background())
	go func() {
		defer interrupt()
		listen(messages, interrupt, answered)
		leave(p) // the parent has ended, or has the last report
	}()
	return ctx, p, first.Request, nil
}

// listen passes the messages on until they end.
func listen[Answer any](messages *json.Decoder, interrupt func(), answered func(Answer)) {
	for {
		var next later[Answer]
		if messages.Decode(&next) != nil {
			return
		}
		if next.Interrupt {
			interrupt()
		} else {
			answered(next.Answer)
		}
	}
}

// Report sends a report. It fails if the parent has ended. Several goroutines may call it.
func (p *Parent) Report(report any) error { return p.sender.send(report) }

// Init prepares the child's namespaces for so many nodes, and returns the system.
func (p *Parent) Init(nodes int) (*system.System, error) { return p.site.prepare(nodes) }

// Leave ends this process.
func (p *Parent) Leave() { p.site.leave() }

// Inherited returns one of [Options.Files] in the child, and keeps it from the nodes.
func Inherited(i int) *os.File {
	syscall.CloseOnExec(3 + i)
	return os.NewFile(uintptr(3+i), "inherited")
}
