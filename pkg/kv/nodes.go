package kv

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/kv/page"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// nodes handles GET /v1/nodes: the state of every member that this node can reach.
func (s *Service) nodes(w http.ResponseWriter, r *http.Request) error {
	writeJSON(w, http.StatusOK, s.overview(r.Context()))
	return nil
}

// root handles GET /: browsers get a page, and other programs the JSON of /v1/nodes.
func (s *Service) root(w http.ResponseWriter, r *http.Request) error {
	if !page.Wanted(r) {
		w.Header().Set("Vary", "Accept")
		return s.nodes(w, r)
	}
	page.Write(w, s.overview(r.Context()))
	return nil
}

// Describe returns this node's overview.State as JSON, for its peers.
func (s *Service) Describe() string {
	text, err := json.Marshal(s.state(s.replica.Status()))
	if err != nil {
		panic(err) // an overview.State can always be encoded
	}
	return string(text)
}

// state returns this node's state for the overview.
func (s *Service) state(st raft.Status) *overview.State {
	state := &overview.State{
		URL: s.options.URL, Role: st.Role.String(), Term: st.Term, Leader: st.Leader,
		LastIndex: st.LastIndex, CommitIndex: st.CommitIndex, AppliedIndex: st.AppliedIndex, DueIndex: st.DueIndex,
		DiskFreeBytes: s.options.DiskFree(), DiskFull: st.DiskFull,
		Timing: s.options.Timing, SlowCalls: s.options.SlowCalls(), Heartbeats: s.heartbeats(),
		CommitStall: s.commits.stall(st), SecondCluster: secondCluster(st), Wiped: wiped(st),
	}
	if st.DiskHangs {
		state.DiskHangsMS = max(1, time.Since(st.DiskWaiting).Milliseconds())
	}
	contact := st.LeaderContact
	if st.Role == protocol.Leader {
		contact = st.QuorumContact
	}
	if !contact.IsZero() {
		ms := max(0, time.Since(contact).Milliseconds())
		state.ContactMS = &ms
	}
	return state
}

// overview asks all other members for their state, and derives the cluster's health from the answers.
func (s *Service) overview(ctx context.Context) overview.Cluster {
	wait := s.askTimeout()
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	st := s.replica.Status()
	self := overview.Node{ID: st.ID, State: s.state(st)}
	c := overview.Cluster{ID: s.options.Cluster, Asked: st.ID, Joint: st.Configuration.Joint, WaitMS: wait.Milliseconds()}
	for _, m := range st.Configuration.Members {
		c.Nodes = append(c.Nodes, overview.Node{ID: m.ID, Suffrage: m.Suffrage, Address: m.Address})
		if m.Directory != "" {
			c.Directories = append(c.Directories, m.Directory)
		}
	}
	if c.Node(st.ID) == nil {
		c.Nodes = append(c.Nodes, self)
	}
	var questions sync.WaitGroup
	for i := range c.Nodes {
		n := &c.Nodes[i]
		if n.ID == st.ID {
			n.State = self.State
			continue
		}
		questions.Go(func() {
			var err error
			if n.State, err = s.ask(ctx, n.ID, wait); err != nil {
				n.Error = err.Error()
			}
		})
	}
	questions.Wait()
	c.Judge()
	return c
}

// askTimeout returns how long to wait for the states of the peers. A peer that is known to be slow must not look as if it were down.
func (s *Service) askTimeout() time.Duration {
	wait := s.options.AskTimeout
	if slow := s.options.SlowCalls(); slow != nil {
		wait = max(wait, 2*time.Duration(slow.TookMS)*time.Millisecond)
	}
	return min(wait, overview.MaxWait)
}

// ask requests a peer's state. The context must end after the time "wait".
func (s *Service) ask(ctx context.Context, peer protocol.NodeID, wait time.Duration) (*overview.State, error) {
	text, err := s.options.Ask(ctx, peer)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return nil, fmt.Errorf("no reply within %v; if it is only slow, raise --election-timeout, or --rpc-timeout if it is set", wait)
	case err != nil:
		return nil, err
	}
	var state overview.State
	if err := json.Unmarshal([]byte(text), &state); err != nil {
		return nil, fmt.Errorf("its reply cannot be read: %w", err)
	}
	return &state, nil
}
