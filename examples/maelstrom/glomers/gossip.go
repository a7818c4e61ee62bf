package main

import (
	"encoding/json"
	"slices"
	"sync"
	"time"
)

const (
	batchTime = 100 * time.Millisecond
	retryTime = 500 * time.Millisecond
)

// gossip brings items to all nodes by way of the first one, so each takes two hops. It repeats an item until it is confirmed.
type gossip struct {
	node *node

	mu    sync.Mutex // guards the fields below
	items []json.RawMessage
	known map[string]bool
	owed  map[string]map[string]time.Time // by neighbour and item: when to send it
}

func newGossip(n *node) *gossip {
	return &gossip{node: n, items: []json.RawMessage{}, known: map[string]bool{}, owed: map[string]map[string]time.Time{}}
}

// learn takes items from a node, and returns those that are new.
func (g *gossip) learn(from string, items ...json.RawMessage) (fresh []json.RawMessage) {
	neighbours := g.node.nodes[:1]
	if g.node.name == neighbours[0] {
		neighbours = g.node.nodes[1:]
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, item := range items {
		if g.known[string(item)] {
			continue
		}
		g.known[string(item)], g.items, fresh = true, append(g.items, item), append(fresh, item)
		for _, neighbour := range neighbours {
			if g.owed[neighbour] == nil {
				g.owed[neighbour] = map[string]time.Time{}
			}
			if neighbour != from {
				g.owed[neighbour][string(item)] = time.Time{}
			}
		}
	}
	return fresh
}

func (g *gossip) confirm(neighbour string, items []json.RawMessage) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, item := range items {
		delete(g.owed[neighbour], string(item))
	}
}

func (g *gossip) all() []json.RawMessage {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.items)
}

func (g *gossip) spread() {
	for now := range time.Tick(batchTime) {
		for neighbour, items := range g.due(now) {
			g.node.send(neighbour, fields{"type": "gossip", "items": items})
		}
	}
}

func (g *gossip) due(now time.Time) map[string][]json.RawMessage {
	g.mu.Lock()
	defer g.mu.Unlock()
	batches := map[string][]json.RawMessage{}
	for neighbour, owed := range g.owed {
		for item, due := range owed {
			if due.Before(now) {
				owed[item], batches[neighbour] = now.Add(retryTime), append(batches[neighbour], json.RawMessage(item))
			}
		}
	}
	return batches
}
