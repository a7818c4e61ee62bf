package cluster

import (
	"context"
	"fmt"
	"sync"
	"time"

	"whitewater/internal/cluster/action"
	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

const (
	askPoll    = 100 * time.Millisecond // least time between two questions to a node
	answerTime = 5 * time.Second        // time limit of a command that tests readiness or prints a status
	askTime    = time.Second            // time limit of a question for the status
	// commandShare limits the commands that poll all nodes to this part of one processor: a quarter.
	commandShare = 4
)

// pace returns how long to wait before a call is made again that took this much processor time.
func (s *starter) pace(used time.Duration) time.Duration {
	return min(answerTime, max(askPoll, used*commandShare*time.Duration(s.opts.Nodes)))
}

// question returns the call for the keys run, ask and url of a node's readiness or status.
func (n *Node) question(run *[]string, ask, url string) (c system.Call, err error) {
	c = system.Call{On: n.ID, Ask: ask, URL: url}
	if run != nil {
		c.Run = append(c.Run, *run...)
		c.Run[0], err = n.program(c.Run[0])
	}
	return c, err
}

// statusSource reads a node's state with a command or through the driver. Both cost more than a page, so an answer is used again until it is
// time for the next.
type statusSource struct {
	starter *starter
	node    *Node
	status  system.Status

	mu    sync.Mutex   // guards the fields below
	of    host.Process // which gave the answer
	until time.Time
	names map[string]any
	err   error
}

// Names implements observe.Source.
func (s *statusSource) Names(ctx context.Context) (map[string]any, error) {
	s.starter.roster.mu.Lock()
	process, runs := s.node.server().process, s.node.server().state == Running
	s.starter.roster.mu.Unlock()
	if !runs && s.status.Run != nil { // a command may succeed without the node, so its answer would prove nothing
		return nil, fmt.Errorf("%s does not run", s.node.ID)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if process != s.of || !runs && s.err == nil || time.Now().After(s.until) {
		var a action.Answer
		a, s.err = s.read(ctx)
		s.of, s.until, s.names = process, time.Now().Add(s.starter.pace(a.Used)), a.Names()
		if s.status.Run != nil {
			s.names = a.Fields()
		}
	}
	return s.names, s.err
}

func (s *statusSource) read(ctx context.Context) (action.Answer, error) {
	limit := askTime
	if s.status.Run != nil {
		limit = answerTime
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	question, err := s.node.question(s.status.Run, s.status.Ask, s.status.URL)
	if err != nil {
		return action.Answer{}, err
	}
	a, err := s.starter.caller.Answer(ctx, question, false)
	if err == nil && a.Status != 0 {
		err = fmt.Errorf("%s: %s", append(question.Run, question.Ask)[0], a)
	}
	return a, err
}
