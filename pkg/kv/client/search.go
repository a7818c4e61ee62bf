package client

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// search asks all nodes who leads, while one of them is silent. It believes only a node that says so of itself: the others name a frozen
// leader until they elect the next. A node that answers the search is only slow, and keeps its calls.
type search struct {
	client *Client
	silent *node

	mu     sync.Mutex // guards the fields below
	asked  map[string]bool
	answer api.LeaderReply // of the silent node; zero: it has not answered the search either
}

// searchLeader starts a search, which lasts until ctx ends.
func (c *Client) searchLeader(ctx context.Context, silent *node) {
	c.mu.Lock()
	addresses := slices.AppendSeq(slices.Clone(c.options.Addresses), maps.Keys(c.nodes))
	c.mu.Unlock()
	s := &search{client: c, silent: silent, asked: map[string]bool{}}
	for _, address := range addresses {
		s.include(ctx, address)
	}
}

// include starts to ask the node at an address, unless that has begun.
func (s *search) include(ctx context.Context, address string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if address != "" && !s.asked[address] {
		s.asked[address] = true
		go s.keepAsking(ctx, address)
	}
}

// keepAsking uses a connection of its own, because the shared one may be full.
func (s *search) keepAsking(ctx context.Context, address string) {
	options := s.silent.options
	options.Address = address
	own := wire.NewClient(options)
	defer own.Close()
	var known api.LeaderReply
	for ctx.Err() == nil {
		began := time.Now()
		var reply api.LeaderReply
		err := own.Call(ctx, api.Service+".Leader", api.LeaderArgs{After: known.Term}, &reply, nil)
		switch {
		case errors.Is(err, wire.ErrUnknownMethod): // an older release
			return
		case err != nil:
			pause(ctx, watchTick)
			continue
		case address == s.silent.options.Address:
			s.identify(reply)
			return
		case reply.Leads && known.Node == "":
			// This may be the silent node under another address. Then that one answers about as fast.
			pause(ctx, max(watchTick, time.Since(began)))
		}
		known = reply
		if !reply.Leads {
			s.include(ctx, reply.Leader)
		} else if ctx.Err() == nil && !s.keepsCalls(reply.Node) {
			s.client.replace(s.silent, address)
		}
	}
}

func (s *search) identify(answer api.LeaderReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.answer = answer
}

// keepsCalls reports whether the silent node is this leader, or a follower. A follower refuses a write once all of it has arrived, and
// the write can then go to the leader. To end it earlier would leave its outcome unknown.
func (s *search) keepsCalls(leader string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	isFollower := s.answer.Node != "" && !s.answer.Leads
	return isFollower || s.answer.Node == leader
}

// replace moves all callers from a silent node to the leader, and ends the calls that wait for the silent one.
func (c *Client) replace(silent *node, leader string) {
	address := silent.options.Address
	c.moveOn(address, leader)
	c.mu.Lock()
	if c.nodes[address] == silent {
		delete(c.nodes, address)
	}
	c.mu.Unlock()
	silent.cancel(replaced{fmt.Errorf("%s does not answer, and %s leads", address, leader)})
	_ = silent.Close() // it never fails
}

// replaced is the reason why replace has closed a node.
type replaced struct{ error }
