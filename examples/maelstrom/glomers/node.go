package main

import (
	"encoding/json"
	"log"
	"math/rand/v2"
	"sync"
)

type message struct {
	Src  string `json:"src"`
	Body body   `json:"body"`
}

// body has the fields of all messages that the node gets.
type body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id"`
	InReplyTo int      `json:"in_reply_to"`
	NodeID    string   `json:"node_id"`
	NodeIDs   []string `json:"node_ids"`

	Echo, Message, Value, Msg json.RawMessage
	Items                     []json.RawMessage
	Delta                     int
	Key                       string
	Keys                      []string
	Offsets                   map[string]int
	Txn                       [][3]any
}

// fields is a body that the node sends.
type fields map[string]any

// node sends messages, and finds the replies to them.
type node struct {
	name  string
	nodes []string

	mu    sync.Mutex // guards out and calls
	out   *json.Encoder
	calls map[int]chan body // by msg_id
}

func (n *node) send(dest string, f fields) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := n.out.Encode(fields{"src": n.name, "dest": dest, "body": f}); err != nil {
		log.Fatal(err)
	}
}

func (n *node) reply(request message, f fields) {
	f["type"], f["in_reply_to"] = request.Body.Type+"_ok", request.Body.MsgID
	n.send(request.Src, f)
}

// call waits for the reply of a service. These lose no message. The id is random, because a reply may be meant for an earlier process.
func (n *node) call(service string, f fields) body {
	id, reply := 1+rand.IntN(1<<50), make(chan body, 1)
	n.mu.Lock()
	n.calls[id] = reply
	n.mu.Unlock()
	f["msg_id"] = id
	n.send(service, f)
	return <-reply
}

// takeReply reports whether a message is a reply, and passes it to the call that waits for it.
func (n *node) takeReply(b body) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if reply, waits := n.calls[b.InReplyTo]; waits {
		delete(n.calls, b.InReplyTo)
		reply <- b
	}
	return b.InReplyTo != 0
}

// read returns the value of a key at a service; the zero value if the key does not exist.
func read[T any](n *node, service, key string) (value T) {
	if reply := n.call(service, fields{"type": "read", "key": key}); reply.Type == "read_ok" {
		if err := json.Unmarshal(reply.Value, &value); err != nil {
			log.Fatal(err)
		}
	}
	return value
}

// update changes a key, and tries again whenever another write has come first. It returns the new value.
func update[T any](n *node, service, key string, change func(T) T) T {
	for {
		from := read[T](n, service, key)
		to := change(from)
		if n.call(service, fields{"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true}).Type == "cas_ok" {
			return to
		}
	}
}
