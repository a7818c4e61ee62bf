package step

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Transfer transfers the leadership. The step ends when the new leader leads, or the old one has given up.
type Transfer struct {
	To      selector.Selector `yaml:"to"`       // one node; default: the leader chooses
	Outage  yamlfile.Duration `yaml:"outage"`   // longest time without an acknowledged write; 0: any
	GivenUp bool              `yaml:"given_up"` // the target cannot take over: the leader must refuse or give up, and stay leader
}

func (*Transfer) Key() string  { return "transfer" }
func (*Transfer) Does() string { return "transfers the leadership" }

// Stretched implements [stage.Stretchable].
func (t *Transfer) Stretched(stretch func(time.Duration) time.Duration) stage.Action {
	longer := *t
	longer.Outage = yamlfile.Duration(stretch(time.Duration(t.Outage)))
	return &longer
}

func (t *Transfer) Needs() []system.Ability {
	all := []system.Ability{system.Can(system.ActionTransfer), system.Leader}
	if t.GivenUp || t.Outage > 0 { // only events show which term a write belongs to, and why a leader stayed
		all = append(all, system.EventLog)
	}
	return all
}

func (*Transfer) Binds() bool { return true }

func (t *Transfer) Validate(v stage.Value) {
	v.At("to").OptionalNodes(t.To)
	if t.GivenUp && !t.To.Given() {
		v.At("given_up").Wrong("the key `to` is missing: name the node that cannot take over")
	}
}

// requestedTransfer is one transfer of leadership.
type requestedTransfer struct {
	step     string
	from, to string // old leader and target ("": any node); checkResponse replaces the target with the new leader
	term     uint64 // term of the old leader
	preVote  bool   // nodes ask for pre-votes, unless a leader tells them to campaign
	asked    int64  // when the request was sent, in CLOCK_MONOTONIC nanoseconds
	answered int64
	outage   time.Duration // longest allowed time without an acknowledged write; 0: any
	givenUp  bool          // the transfer is expected to fail
}

func (t *Transfer) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	h := requestedTransfer{step: st.Name, outage: time.Duration(t.Outage), givenUp: t.GivenUp, preVote: s.Flags["pre-vote"] != "false"}
	var err error
	if h.from, err = s.PickOne(ctx, st, selector.Of(selector.Leader), stage.IsRunning); err != nil {
		return nil, err
	}
	to := t.To
	if !to.Given() && !s.System.Has(system.Can(system.ActionResign)) {
		to = selector.Of(selector.Follower)
	}
	if to.Given() {
		if h.to, err = s.PickOne(ctx, st, to, stage.IsRunning); err != nil {
			return nil, err
		}
		h.from = cmp.Or(s.Cluster.Snapshot().GroupOf(h.to).Leader(), h.from)
		if h.to == h.from {
			return nil, fmt.Errorf("%s leads already: name another node", h.to)
		}
	}
	s.SetMark()
	h.term = s.Mark.Snapshot.Views[h.from].Term
	if !s.System.Has(system.EventLog) {
		return h.loosely(ctx, s, st)
	}
	done, err := h.ask(ctx, s)
	refusal, refused := errors.AsType[*stage.Refusal](err)
	if err != nil && !refused {
		return nil, err
	}
	leader := &h.from
	switch {
	case h.givenUp:
		err = checkGivenUp(s, &h, refusal)
	case refused:
		err = stage.TooLate("%s did not transfer the leadership to %s: %v", h.from, cmp.Or(h.to, "another node"), refusal)
	default:
		leader, err = &h.to, awaitSuccessor(ctx, s, &h, done.Saved)
	}
	if err != nil {
		return nil, stage.TimedOut(err, "a new leader after the transfer from "+h.from, st.Within, stage.MustHappen)
	}
	s.Journal.Add(runfolder.Entry{Transfer: &runfolder.Transfer{
		Step: h.step, From: h.from, To: h.to, Term: h.term, Asked: h.asked, Answered: h.answered, Outage: h.outage, GivenUp: h.givenUp,
	}})
	return []string{*leader}, nil
}

// ask repeats a refused request for an election timeout, unless it is expected to fail. The leader may not yet have heard from a target
// that has just come back.
func (h *requestedTransfer) ask(ctx context.Context, s *stage.Stage) (stage.Acted, error) {
	const pause = 50 * time.Millisecond
	until := time.Now().Add(s.System.ElectionTimeout(s.Flags))
	h.asked = record.Monotonic() // an outage that a refused request causes counts too
	for {
		done, err := s.Act(ctx, h.request(h.from))
		h.answered = record.Monotonic()
		_, refused := errors.AsType[*stage.Refusal](err)
		if !refused || h.givenUp || time.Now().After(until) {
			return done, err
		}
		if sleep.For(ctx, pause) != nil {
			return done, err
		}
	}
}

// request returns the action for the transfer. "leader" is the node that must answer; "": whichever leads.
func (h *requestedTransfer) request(leader string) stage.Request {
	if h.to == "" {
		return stage.Request{Action: system.ActionResign, Leader: leader}
	}
	return stage.Request{Action: system.ActionTransfer, Target: h.to, Leader: leader}
}

// loosely transfers the leadership of a system without events. Its file does not promise that the target wins, nor how.
func (h *requestedTransfer) loosely(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	asked := "" // whichever leads
	if h.to == "" && s.System.Has(system.Groups) {
		asked = h.from
	}
	if _, err := s.Act(ctx, h.request(asked)); err != nil {
		return nil, err
	}
	leader := ""
	err := s.Cluster.Await(ctx, "the new leader", func(now cluster.Snapshot) bool {
		leader = now.GroupOf(h.from).Leader()
		return leader != "" && leader != h.from && (h.to == "" || leader == h.to)
	})
	return []string{leader}, stage.TimedOut(err, cmp.Or(h.to, "another node")+" to take over from "+h.from, st.Within, stage.MayHappen)
}

// awaitSuccessor waits for the new leader, and checks how it was elected.
func awaitSuccessor(ctx context.Context, s *stage.Stage, h *requestedTransfer, saved map[string]string) error {
	if err := h.checkResponse(saved); err != nil {
		return err
	}
	since := len(s.Mark.Snapshot.Elections)
	err := s.Cluster.Await(ctx, "an election", func(s cluster.Snapshot) bool { return len(s.Elections) > since })
	if err != nil {
		return err
	}
	elections := s.Cluster.Snapshot().Elections[since:]
	h.to = cmp.Or(h.to, elections[0].Node)
	if err := h.checkElections(elections); err != nil {
		return err
	}
	return s.Cluster.Await(ctx, "the new leader", func(s cluster.Snapshot) bool { return s.Leader() == h.to })
}

// checkResponse checks the values `leader` and `term`, if the action saves them, and notes the new leader.
func (h *requestedTransfer) checkResponse(saved map[string]string) error {
	if leader, ok := saved["leader"]; ok {
		if h.to != "" && leader != h.to || leader == h.from || leader == "" {
			return stage.TooLate("after the transfer to %s, %s answers that %q leads", cmp.Or(h.to, "another node"), h.from, leader)
		}
		h.to = leader
	}
	if term, err := strconv.ParseUint(saved["term"], 10, 64); err == nil && term <= h.term {
		return stage.Violated("%s led term %d, and answers that its successor leads term %d", h.from, h.term, term)
	}
	return nil
}

// checkElections checks that there was exactly one election since the request, and that the target won it in the next term. The transfer
// must have started that election, not an election timeout.
func (h *requestedTransfer) checkElections(since []cluster.Election) error {
	switch e := since[0]; {
	case len(since) > 1, e.Node != h.to, e.Term != h.term+1:
		return stage.TooLate("the transfer must lead to one election, of %s in term %d: there were %v", h.to, h.term+1, since)
	case e.PreVote && h.preVote:
		return stage.TooLate("%s was elected after an election timeout, and not because %s told it to campaign", h.to, h.from)
	}
	return nil
}

// checkGivenUp checks a transfer to a node that cannot take over. A leader that knows this may refuse at once.
func checkGivenUp(s *stage.Stage, h *requestedTransfer, refusal *stage.Refusal) error {
	timeout, took := s.System.ElectionTimeout(s.Flags), time.Duration(h.answered-h.asked)
	switch {
	case refusal == nil:
		return stage.Violated("%s cannot take over, but %s answered that the transfer succeeded", h.to, h.from)
	case took > 2*timeout:
		return stage.TooLate("%s gave up the transfer to %s only after %v; the election timeout is %v", h.from, h.to, took, timeout)
	}
	now := s.Cluster.Snapshot()
	if v := now.Views[h.from]; !v.Leads() || v.Term != h.term || len(now.Elections) > len(s.Mark.Snapshot.Elections) {
		return stage.TooLate("%s must still lead term %d after the transfer: it is %s in term %d", h.from, h.term, v.Role, v.Term)
	}
	return nil
}
