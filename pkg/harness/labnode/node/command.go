package node

import (
	"encoding/json"
	"fmt"
)

// command is an entry of the log. Raft carries it as JSON text, so that it is readable in the messages between the nodes.
type command struct {
	ID      string `json:"id"` // identifies the request that waits for this command
	Op      string `json:"op"` // put, append, cas, delete, get or session
	Key     string `json:"key,omitempty"`
	Value   []byte `json:"value,omitempty"`
	Expect  int    `json:"expect,omitempty"` // cas: expected revision; 0: the key must not exist
	Session int    `json:"session,omitempty"`
	Seq     uint64 `json:"seq,omitempty"` // number of the write within the session
}

// Operations of a command.
const (
	opPut     = "put"
	opAppend  = "append"
	opCAS     = "cas"
	opDelete  = "delete"
	opGet     = "get"     // a read is an entry, too, so that it sees everything that was committed before
	opSession = "session" // opens a session, whose id is the index of this entry
)

func (c command) encode() string {
	text, err := json.Marshal(c)
	if err != nil {
		panic(fmt.Sprintf("encode a command: %v", err)) // a struct of strings and numbers
	}
	return string(text)
}

// decodeCommand reads a command that Raft delivers. ok is false for an entry of Raft's own, such as the empty one of a new leader.
func decodeCommand(v any) (c command, ok bool) {
	text, ok := v.(string)
	return c, ok && json.Unmarshal([]byte(text), &c) == nil && c.ID != ""
}
