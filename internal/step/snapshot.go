package step

import (
	"context"
	"fmt"
	"net/http"

	"whitewater/internal/stage"
	"whitewater/pkg/harness/system"
)

// Snapshot makes nodes take a snapshot now. A node that is taking one already takes another one afterwards.
type Snapshot struct{ stage.Targeted }

func (*Snapshot) Key() string             { return "snapshot" }
func (*Snapshot) Does() string            { return "makes nodes take a snapshot and compact their logs now" }
func (*Snapshot) Needs() []system.Ability { return []system.Ability{system.EventLog} }

func (a *Snapshot) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, stage.IsRunning)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	client := newClient()
	defer client.CloseIdleConnections()
	s.SetMark()
	for _, n := range nodes {
		if err := sendUntil(ctx, client, http.MethodPost, s.Endpoint(n).URL+"/v1/snapshot", nil, http.StatusAccepted); err != nil {
			return nil, fmt.Errorf("ask %s for a snapshot: %w", n, err)
		}
	}
	return nodes, nil
}
