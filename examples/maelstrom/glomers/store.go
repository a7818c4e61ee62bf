package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log"
	"slices"
	"sync"
)

// store executes each transaction at one node, and lets the later of two writes win. That is read committed, and always available. Only
// a single node is strictly serializable.
type store struct {
	mu    sync.Mutex // guards the fields below
	clock int        // Lamport's
	last  map[string]*commit
}

// commit is what a transaction has written.
type commit struct {
	Clock  int
	Node   string
	Values map[string]any
}

func newStore() *store { return &store{last: map[string]*commit{}} }

// execute fills in the reads of a transaction, and returns its commit for the other nodes; nil if it has only read.
func (s *store) execute(node string, txn [][3]any) json.RawMessage {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clock++
	c := &commit{Clock: s.clock, Node: node, Values: map[string]any{}}
	for i, part := range txn {
		key := fmt.Sprint(part[1])
		var value any
		if last := s.last[key]; last != nil {
			value = last.Values[key]
		}
		switch part[0] {
		case "r":
			txn[i][2] = value
		case "w":
			c.Values[key], s.last[key] = part[2], c
		case "append":
			list, _ := value.([]any) // nil is the empty list
			c.Values[key], s.last[key] = append(slices.Clone(list), part[2]), c
		}
	}
	if len(c.Values) == 0 {
		return nil
	}
	text, err := json.Marshal(c)
	if err != nil {
		log.Fatal(err)
	}
	return text
}

// merge takes the commit of another node. It ignores any other item of the gossip.
func (s *store) merge(item json.RawMessage) {
	var c commit
	if json.Unmarshal(item, &c) != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clock = max(s.clock, c.Clock)
	for key := range c.Values {
		if last := s.last[key]; last == nil || cmp.Or(cmp.Compare(last.Clock, c.Clock), cmp.Compare(last.Node, c.Node)) < 0 {
			s.last[key] = &c
		}
	}
}
