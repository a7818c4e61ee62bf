package node

import "net/http"

// status serves the fields of raftnode's GET /v1/status that the node knows.
func (s *service) status(w http.ResponseWriter, r *http.Request) {
	state := s.state(r)
	state["members"] = s.members
	respond(w, http.StatusOK, state)
}

// nodes serves GET /v1/nodes. Unlike raftnode, the node does not ask the others, so a reader must merge the answers of all nodes.
// The others have no error either, because that would say that a call has failed.
func (s *service) nodes(w http.ResponseWriter, r *http.Request) {
	var nodes []map[string]any
	for _, member := range s.members {
		node := map[string]any{"id": member}
		if member == s.name {
			node = s.state(r)
		}
		node["suffrage"] = "voter"
		nodes = append(nodes, node)
	}
	respond(w, http.StatusOK, map[string]any{"cluster": "lab", "asked": s.name, "nodes": nodes})
}

func (s *service) state(r *http.Request) map[string]any {
	now := s.traffic.leadership.poll(s.raft)
	applied := s.applied()
	state := map[string]any{
		"id": s.name, "url": "http://" + r.Host, "role": now.role, "term": now.term, "leader": now.leader,
		"commit_index": applied, "applied_index": applied,
	}
	if age, isKnown := now.contactAge(); isKnown && now.role != roleLeader {
		state["contact_ms"] = age.Milliseconds()
	}
	if s.traffic.seesEntries {
		lastSecond, peak := 0, 0
		sent, _ := s.traffic.counts()
		for _, h := range sent {
			lastSecond = max(lastSecond, len(h.recent))
			peak = max(peak, h.peak)
		}
		state["heartbeats"] = map[string]int{"last_second": lastSecond, "peak": peak}
	}
	return state
}
