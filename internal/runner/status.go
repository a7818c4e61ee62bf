package runner

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// statusProof is what the status of the nodes has shown so far.
type statusProof struct {
	severalLead bool              // before the first fault, several nodes of one group led in one term
	commits     map[string]uint64 // the first commit index of each node that was above 0
	commitRose  bool
}

// see takes note of a state of the cluster. "calm" means that no fault has begun.
func (p *statusProof) see(now cluster.Snapshot, calm bool) {
	if p.commits == nil {
		p.commits = map[string]uint64{}
	}
	leaders, several := map[string]int{}, false // by group
	for node, v := range now.Views {
		if v.Leads() && v.Term == now.GroupOf(node).MaxTerm() {
			leaders[v.Group]++
			several = several || leaders[v.Group] > 1
		}
		p.commits[node] = cmp.Or(p.commits[node], v.Commit)
		p.commitRose = p.commitRose || v.Commit > p.commits[node]
	}
	if calm {
		p.severalLead = several
	}
}

// unmatchedStatus explains a time-out by a status that has never shown what it describes; "" if it has.
func (r *run) unmatchedStatus(ctx context.Context) string {
	sys, c := r.o.System, r.stage.Cluster
	if c == nil || !sys.IsForeign() || !slices.ContainsFunc(sys.Kinds(), func(own *system.System) bool { return len(own.Status) > 0 }) {
		return ""
	}
	now := c.Snapshot()
	r.status.see(now, len(r.stage.Ledger.Faults()) == 0)
	switch {
	case sys.Has(system.Leader) && len(now.Elections) == 0:
		return r.showStatus(ctx, "leader", "has never been true", func(s system.Status) string { return s.Leader })
	case sys.Has(system.Groups) && len(sys.Groups) == 0 && (len(now.Groups()) == 0 || !allLed(now)) && r.phaseName == "start":
		return r.showStatus(ctx, "group", "has never shown groups with a leader each", func(s system.Status) string { return s.Group })
	case r.status.severalLead:
		return r.showStatus(ctx, "leader", "was true on several nodes before any fault", func(s system.Status) string { return s.Leader })
	case sys.Has(system.Commit) && now.Committed == 0 && r.watch.acknowledged() > 0,
		sys.Has(system.Commit) && !r.status.commitRose && r.phaseName == "recover" && now.Leader() != "" && !r.plan.Load.Off && len(r.stage.Ledger.Faults()) == 0:
		return r.showStatus(ctx, "commit", "has never risen", func(s system.Status) string { return s.Commit })
	}
	return ""
}

// leaderless names the groups that have no leader, for the message of a wait.
func leaderless(now cluster.Snapshot) (text string) {
	for _, group := range now.PerGroup() {
		if group.Leader() == "" {
			text += "; none of " + strings.Join(slices.Sorted(maps.Keys(group.Views)), ", ") + " leads"
		}
	}
	return text
}

// showStatus asks a node once more, and returns the request, the answer and the key to correct.
func (r *run) showStatus(ctx context.Context, key, problem string, expression func(system.Status) string) string {
	text := fmt.Sprintf("`status: %s` %s", key, problem)
	for node, e := range r.stage.Cluster.Endpoints() {
		pages := r.o.System.Of(node).Status
		i := slices.IndexFunc(pages, func(s system.Status) bool { return expression(s) != "" })
		if i < 0 || i >= len(e.Status) || !stage.IsRunning(e) {
			continue
		}
		s := pages[i]
		request := cmp.Or(s.Ask, e.Status[i].URL)
		if s.Run != nil {
			request = strings.Join(*s.Run, " ")
		}
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		names, err := observe.StatusNames(ctx, e.Status[i])
		if err != nil {
			return fmt.Sprintf("%s: `%s` at %s got %v: correct `status`", text, request, e.ID, err)
		}
		return fmt.Sprintf("%s: `%s` at %s got %s, and the expression is `%s`: correct `status: %s`", text, request, e.ID, usedBy(expression(s), names), expression(s), key)
	}
	return text + ": correct it"
}

// usedBy returns the values whose names occur in an expression or, if there are none, the beginning of all.
func usedBy(expression string, names map[string]any) string {
	used := map[string]any{}
	for name, value := range names {
		if strings.Contains(expression, name) {
			used[name] = value
		}
	}
	if len(used) == 0 {
		used = names
	}
	text, err := json.Marshal(used)
	if err != nil {
		return beginning(fmt.Sprint(used))
	}
	return beginning(string(text))
}

// beginning marks where it has cut a text, so that the rest of a secret can be hidden there.
func beginning(text string) string {
	if short := fmt.Sprintf("%.200s", text); short != text {
		return short + "…"
	}
	return text
}
