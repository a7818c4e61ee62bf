package scenario

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"whitewater/pkg/harness/check"
)

// kill ends processes with SIGKILL.
type kill struct{ targeted }

func (*kill) endedBy() ending   { return byRestart }
func (*kill) effects() []string { return []string{effectExits} }

func (k *kill) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, e, err := r.beginOnNodes(ctx, st, k.Selector, hasProcess)
	if err != nil {
		return nil, err
	}
	e.Effect[effectExits] = float64(len(nodes))
	return nodes, r.cluster.Kill(nodes)
}

// power simulates a loss of power: it kills processes, and what they had not synced to disk is lost.
type power struct{ targeted }

func (*power) endedBy() ending   { return byRestart }
func (*power) effects() []string { return []string{effectExits, effectBytes} }

func (p *power) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, e, err := r.beginOnNodes(ctx, st, p.Selector, hasProcess)
	if err != nil {
		return nil, err
	}
	e.Effect[effectExits] = float64(len(nodes))
	ctx, cancel := context.WithTimeout(ctx, st.within())
	defer cancel()
	losses, err := r.cluster.Power(ctx, nodes)
	var kept []string
	for node, loss := range losses {
		e.Effect[effectBytes] += float64(loss.Bytes)
		r.log.Info("power lost", "node", node, "bytes", loss.Bytes, "files", loss.Files, "names", loss.Names)
		kept = append(kept, loss.NotObserved...)
	}
	if len(kept) > 0 {
		r.addFinding("power", check.NotObserved, errors.New("the power loss kept files whose writes cannot be observed: "+strings.Join(kept, "; ")))
	}
	return nodes, err
}

// stop ends processes with SIGTERM. Each must exit with code 0.
type stop struct{ targeted }

func (*stop) endedBy() ending   { return byRestart }
func (*stop) effects() []string { return []string{effectExits} }

func (s *stop) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, e, err := r.beginOnNodes(ctx, st, s.Selector, hasProcess)
	if err != nil {
		return nil, err
	}
	e.Kind = check.FaultRestart
	e.Effect[effectExits] = float64(len(nodes))
	return nodes, r.cluster.Stop(ctx, nodes)
}

// restart starts nodes again on their old directories. A process that runs is killed first.
type restart struct{ targeted }

func (s *restart) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, s.Selector, isRestartable)
	if err != nil {
		return nil, err
	}
	return nodes, r.restart(ctx, nodes)
}

func (r *run) restart(ctx context.Context, nodes []string) error {
	r.setMark()
	if err := r.cluster.Restart(ctx, nodes); err != nil {
		return err
	}
	return r.end(ctx, r.ledger.back(byRestart, nodes))
}

// start starts nodes without data: spares, and nodes that have been wiped. They wait until they are added as members.
type start struct{ targeted }

func (s *start) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, s.Selector, isStartable)
	if err != nil {
		return nil, err
	}
	r.setMark()
	if err := r.cluster.Join(ctx, nodes); err != nil {
		return nil, err
	}
	return nodes, r.end(ctx, r.ledger.back(byRestart, nodes))
}

// pause stops processes with SIGSTOP.
type pause struct{ targeted }

func (*pause) endedBy() ending   { return byResume }
func (*pause) effects() []string { return []string{effectStops} }

func (p *pause) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, e, err := r.beginOnNodes(ctx, st, p.Selector, isRunning)
	if err != nil {
		return nil, err
	}
	e.Effect[effectStops] = float64(len(nodes))
	return nodes, r.cluster.Pause(ctx, nodes)
}

// resume lets paused processes continue with SIGCONT.
type resume struct{ targeted }

func (c *resume) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, c.Selector, isPaused)
	if err != nil {
		return nil, err
	}
	return nodes, r.resume(ctx, nodes)
}

func (r *run) resume(ctx context.Context, nodes []string) error {
	r.setMark()
	if err := r.cluster.Resume(nodes); err != nil {
		return err
	}
	return r.end(ctx, r.ledger.back(byResume, nodes))
}

// wipe deletes the data directories of nodes that are down.
type wipe struct{ targeted }

func (w *wipe) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	nodes, err := r.pick(ctx, st, w.Selector, hasStopped)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, st.within())
	defer cancel()
	known := r.directories(ctx)
	r.log.Info("wipe", "nodes", nodes, "known", known)
	r.setMark()
	return nodes, r.cluster.Wipe(nodes, known)
}

// directories asks the running nodes for the id of each member's data directory. Ids that no node knows are missing.
func (r *run) directories(ctx context.Context) map[string]string {
	client := newClient()
	defer client.CloseIdleConnections()
	known := map[string]string{}
	for _, n := range r.nodes(isRunning) {
		attempt, cancel := context.WithTimeout(ctx, requestTimeout)
		status, answer, err := send(attempt, client, http.MethodGet, r.url(n)+"/v1/members", nil)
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
