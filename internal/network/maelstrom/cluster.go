package maelstrom

import (
	"encoding/json"
	"sync"
	"time"
)

// cluster has the members and the services that can reach each other.
type cluster struct {
	mu       sync.Mutex // guards the fields below, the services, and the state of the network
	members  map[string]*member
	services map[string]service
	network  *Network  // nil: nodes reach each other through the proxy
	changed  time.Time // when a member last left
}

// join adds a member. A restarted node replaces its earlier process, which has the same name.
func (c *cluster) join(m *member) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.members[m.name] = m
}

func (c *cluster) leave(m *member) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.changed = time.Now(); c.members[m.name] == m {
		delete(c.members, m.name)
	}
}

func (c *cluster) emptyFor() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.members) > 0 {
		return 0
	}
	return time.Since(c.changed)
}

// send takes a message from its sender.
func (c *cluster) send(m Message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sendLocked(m)
}

func (c *cluster) sendLocked(m Message) {
	if c.network == nil || c.network.passesAtOnce(m) {
		c.deliverLocked(m)
	}
}

// deliverLocked hands a message to a member or a service. A client learns if its node is not there; what a node sends to one is lost.
func (c *cluster) deliverLocked(m Message) {
	to, s := c.members[m.Dest], c.services[m.Dest]
	arrives := s != nil || to != nil && c.takes(to, m)
	if arrives && c.network != nil {
		c.network.arrive(m)
	}
	switch {
	case s != nil:
		c.replyLocked(m, s.handle(m.Src, m.Body))
	case arrives:
		to.put(m)
	case isClient(m.Src) && !isClient(m.Dest):
		c.replyLocked(m, (&Error{CodeNodeNotFound, m.Dest + " is not connected"}).body())
	}
}

// takes reports whether a member gets a message now. One that starts again gets only the answers that it may need for that.
func (c *cluster) takes(to *member, m Message) bool {
	return !to.restarting || m.Src == relayClient || c.services[m.Src] != nil || m.header().InReplyTo != nil
}

// replyLocked answers a request, whatever its msg_id is. Without one, in_reply_to is null.
func (c *cluster) replyLocked(request Message, body map[string]any) {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(request.Body, &fields) // parse has checked that it is an object
	body["in_reply_to"] = fields["msg_id"]
	c.sendLocked(newMessage(request.Dest, request.Src, body))
}

// isClient reports whether a name is that of a client, such as c7, whether or not it is still connected.
func isClient(name string) bool {
	for i, c := range []byte(name) {
		if i == 0 && c != 'c' || i > 0 && (c < '0' || c > '9') {
			return false
		}
	}
	return len(name) > 1
}
