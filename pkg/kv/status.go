package kv

import (
	"math"
	"net/http"
	"net/http/pprof"
	"strings"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

const (
	defaultLogLimit = 1000
	maxLogLimit     = 65536
)

type statusBody struct {
	ID           protocol.NodeID   `json:"id"`
	Cluster      string            `json:"cluster"`
	Role         string            `json:"role"`
	Term         protocol.Term     `json:"term"`
	Leader       protocol.NodeID   `json:"leader"`
	LastIndex    protocol.Index    `json:"last_index"`
	DurableIndex protocol.Index    `json:"durable_index"`
	CommitIndex  protocol.Index    `json:"commit_index"`
	AppliedIndex protocol.Index    `json:"applied_index"`
	Members      []protocol.NodeID `json:"members"`
	Incarnation  string            `json:"incarnation"`

	Heartbeats   *overview.Heartbeats `json:"heartbeats,omitempty"`
	ForeignPeers []protocol.NodeID    `json:"foreign_peers,omitempty"`

	SecondCluster *overview.SecondCluster `json:"second_cluster,omitempty"`
	Wiped         *overview.Wiped         `json:"wiped,omitempty"`
}

func (s *Service) status(w http.ResponseWriter, _ *http.Request) error {
	st := s.replica.Status()
	writeJSON(w, http.StatusOK, statusBody{
		ID: st.ID, Cluster: s.options.Cluster, Role: st.Role.String(), Term: st.Term, Leader: st.Leader,
		LastIndex: st.LastIndex, DurableIndex: st.DurableIndex, CommitIndex: st.CommitIndex, AppliedIndex: st.AppliedIndex,
		Members: st.Configuration.IDs(), Incarnation: s.options.Incarnation, Heartbeats: s.heartbeats(),
		ForeignPeers: st.ForeignPeers, SecondCluster: secondCluster(st), Wiped: wiped(st),
	})
	return nil
}

// logBody lists entries with their checksums, to compare the logs of nodes.
type logBody struct {
	First   protocol.Index `json:"first"`
	Entries []logEntry     `json:"entries"`
}

type logEntry struct {
	Index    protocol.Index `json:"index"`
	Term     protocol.Term  `json:"term"`
	Checksum uint32         `json:"checksum"`
}

// log handles GET /v1/log: the durable entries of this node, beginning at the index "from". If a snapshot has replaced that part of
// the log, they begin at the first entry that is left.
func (s *Service) log(w http.ResponseWriter, r *http.Request) error {
	values, err := query(r, "from", "limit")
	if err != nil {
		return err
	}
	from, err := number(values, "from", 1, 1, math.MaxUint64)
	if err != nil {
		return err
	}
	limit, err := number(values, "limit", defaultLogLimit, 1, maxLogLimit)
	if err != nil {
		return err
	}
	st := s.replica.Status()
	page := logBody{First: max(protocol.Index(from), st.FirstIndex), Entries: []logEntry{}}
	if page.First <= st.DurableIndex {
		for _, e := range s.replica.Entries(page.First, int(limit)) {
			page.Entries = append(page.Entries, logEntry{Index: e.Index, Term: e.Term, Checksum: e.Checksum()})
		}
	}
	if len(page.Entries) > 0 {
		page.First = page.Entries[0].Index // the log may have been compacted since Status
	}
	writeJSON(w, http.StatusOK, page)
	return nil
}

// pprofRoute serves net/http/pprof.
func pprofRoute() route {
	serve := func(w http.ResponseWriter, r *http.Request) error {
		switch strings.TrimPrefix(r.URL.Path, "/debug/pprof/") {
		case "cmdline":
			pprof.Cmdline(w, r)
		case "profile":
			pprof.Profile(w, r)
		case "symbol":
			pprof.Symbol(w, r)
		case "trace":
			pprof.Trace(w, r)
		default:
			pprof.Index(w, r)
		}
		return nil
	}
	return route{http.MethodGet: serve, http.MethodPost: serve}
}
