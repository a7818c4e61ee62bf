package maelstrom

import (
	"context"
	"io"
	"sync"
)

// maxWaitingBytes limits the messages that wait for one member, such as a paused node. Further ones are lost.
const maxWaitingBytes = 256 << 20

// member is a node or a client that messages can reach.
type member struct {
	name       string
	wake       chan struct{}
	restarting bool // a node that is not ready yet after its second or later start; guarded by the cluster's lock

	mu      sync.Mutex // guards the fields below
	waiting []Message
	bytes   int
}

func newMember(name string) *member { return &member{name: name, wake: make(chan struct{}, 1)} }

// put queues messages for the member.
func (m *member) put(messages ...Message) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, message := range messages {
		if m.bytes < maxWaitingBytes {
			m.waiting, m.bytes = append(m.waiting, message), m.bytes+len(message.Body)
		}
	}
	select {
	case m.wake <- struct{}{}:
	default: // the writer has been woken already
	}
}

func (m *member) take() (messages []Message) {
	m.mu.Lock()
	defer m.mu.Unlock()
	messages, m.waiting, m.bytes = m.waiting, nil, 0
	return messages
}

// write writes the member's messages until ctx ends or a write fails. Those that have gathered go in one write. It calls note, if that
// is not nil, with each message.
func (m *member) write(ctx context.Context, to io.Writer, note func(Message)) {
	var text []byte
	for id := int64(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-m.wake:
		}
		text = text[:0]
		for _, message := range m.take() {
			if text, id = message.appendLine(text, id), id+1; note != nil {
				note(message)
			}
		}
		if _, err := to.Write(text); err != nil {
			return // the member has ended, which its reader sees
		}
	}
}
