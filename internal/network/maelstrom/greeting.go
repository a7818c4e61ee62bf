package maelstrom

import (
	"cmp"
	"context"
	"fmt"
	"time"
)

// AnswerTime is how long a program may take to start and answer its first messages. On a busy machine that takes seconds.
const AnswerTime = 30 * time.Second

// Ready is the line that a relay prints once its program has answered the "init" message.
const Ready = "ready"

// relayClient is the name under which a relay itself calls its program.
const relayClient = "c0"

// greeting is what a relay tells its program before the clients do: "init", and perhaps "topology".
type greeting struct {
	options RelayOptions
	put     func(context.Context, Message) // gives the program a message
	answers chan Message
}

func newGreeting(o RelayOptions, put func(context.Context, Message)) *greeting {
	return &greeting{options: o, put: put, answers: make(chan Message, 2)}
}

// begin sends "init". A program expects that as its first message.
func (g *greeting) begin(ctx context.Context) {
	g.send(ctx, map[string]any{"type": "init", "msg_id": 1, "node_id": g.options.ID, "node_ids": g.options.Nodes})
}

func (g *greeting) send(ctx context.Context, body map[string]any) {
	g.put(ctx, newMessage(relayClient, g.options.ID, body))
}

// answer takes a message of the program to the relay. It ignores those that nobody has asked for.
func (g *greeting) answer(m Message) {
	select {
	case g.answers <- m:
	default:
	}
}

// finish waits for the answer to "init", and sends the topology if the program needs it. Then it calls ready, and prints Ready.
func (g *greeting) finish(ctx context.Context, ready func() error) error {
	if err := g.await(ctx, "init"); err != nil {
		return err
	}
	if o := g.options; o.Topology {
		neighbours, err := Topology(cmp.Or(o.Shape, Topologies()[0]), o.Nodes)
		if err != nil {
			return err
		}
		g.send(ctx, map[string]any{"type": "topology", "msg_id": 2, "topology": neighbours})
		if err := g.await(ctx, "topology"); err != nil {
			return err
		}
	}
	if err := ready(); err != nil {
		return err
	}
	_, err := fmt.Fprintln(g.options.Stdout, Ready)
	return err
}

// await waits until the program has answered a request of the relay.
func (g *greeting) await(ctx context.Context, requestType string) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(AnswerTime):
		return fmt.Errorf("it did not answer %s within %v: it must write %s_ok to standard output, and flush that", requestType, AnswerTime, requestType)
	case answer := <-g.answers:
		if want := requestType + "_ok"; answer.header().Type != want {
			return fmt.Errorf("it answered %s with %s: the answer must have the type %s", requestType, answer.Body, want)
		}
		return nil
	}
}
