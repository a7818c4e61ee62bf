package step

import (
	"context"
	"encoding/json"
	"net/http"

	"whitewater/internal/stage"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/system"
)

// Wipe deletes the data directories of nodes that are down.
type Wipe struct{ stage.Targeted }

func (*Wipe) Key() string { return "wipe" }
func (*Wipe) Does() string {
	return "deletes the data directories of nodes that are down; then `restart` starts them as old members, `start` as new nodes"
}
func (*Wipe) Needs() []system.Ability { return []system.Ability{system.EventLog} }

func (a *Wipe) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, func(e cluster.Endpoint) bool { return stage.HasRun(e) && !stage.HasProcess(e) })
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	known := directories(ctx, s)
	s.Log.Info("wipe", "nodes", nodes, "known", known)
	s.SetMark()
	return nodes, s.Cluster.Wipe(nodes, known)
}

// directories asks the running nodes for the id of each member's data directory. Ids that no node knows are missing.
func directories(ctx context.Context, s *stage.Stage) map[string]string {
	client := newClient()
	defer client.CloseIdleConnections()
	known := map[string]string{}
	for _, n := range s.Nodes(stage.IsRunning) {
		attempt, cancel := context.WithTimeout(ctx, requestTimeout)
		status, answer, err := send(attempt, client, http.MethodGet, s.Endpoint(n).URL+"/v1/members", nil)
		cancel()
		var body struct {
			Committed bool
			Members   []struct{ ID, Directory string }
		}
		if err != nil || status != http.StatusOK || json.Unmarshal(answer, &body) != nil || !body.Committed {
			continue
		}
		for _, m := range body.Members {
			if known[m.ID] == "" {
				known[m.ID] = m.Directory
			}
		}
	}
	return known
}
