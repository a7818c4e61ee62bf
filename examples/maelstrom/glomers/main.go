package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync/atomic"
)

func main() {
	n := &node{out: json.NewEncoder(os.Stdout), calls: map[int]chan body{}}
	s := &server{node: n, gossip: newGossip(n), store: newStore()}
	for in := json.NewDecoder(os.Stdin); in.More(); {
		var m message
		if err := in.Decode(&m); err != nil {
			log.Fatal(err)
		}
		switch m.Body.Type {
		case "init":
			n.name, n.nodes = m.Body.NodeID, m.Body.NodeIDs
			go s.gossip.spread()
			n.reply(m, fields{})
		case "topology": // it has a better one
			s.broadcasts.Store(true)
			n.reply(m, fields{})
		default:
			if !n.takeReply(m.Body) {
				go s.serve(m)
			}
		}
	}
}

type server struct {
	*node
	gossip     *gossip
	store      *store
	broadcasts atomic.Bool // "read" means the messages, not the counter
	last       atomic.Int64
}

func (s *server) serve(m message) {
	switch b := m.Body; b.Type {
	case "echo":
		s.reply(m, fields{"echo": b.Echo})
	case "generate":
		s.reply(m, fields{"id": s.unique()})
	case "broadcast":
		s.gossip.learn(s.name, b.Message)
		s.reply(m, fields{})
	case "gossip":
		for _, item := range s.gossip.learn(m.Src, b.Items...) {
			s.store.merge(item)
		}
		s.send(m.Src, fields{"type": "heard", "items": b.Items})
	case "heard":
		s.gossip.confirm(m.Src, b.Items)
	case "txn":
		if writes := s.store.execute(s.name, b.Txn); writes != nil {
			s.gossip.learn(s.name, writes)
		}
		s.reply(m, fields{"txn": b.Txn})
	case "read":
		if s.broadcasts.Load() {
			s.reply(m, fields{"messages": s.gossip.all()})
		} else {
			s.reply(m, fields{"value": s.count()})
		}
	case "add":
		s.add(b.Delta)
		s.reply(m, fields{})
	default:
		s.serveLogs(m)
	}
}

// unique returns a text that no other call returns, in any process.
func (s *server) unique() string { return fmt.Sprint(s.name, "-", os.Getpid(), "-", s.last.Add(1)) }
