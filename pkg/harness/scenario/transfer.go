package scenario

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// transfer transfers the leadership. The step ends when the new leader leads, or the old one has given up.
type transfer struct {
	To      Selector `yaml:"to"`       // one node; default: the leader chooses
	Outage  Duration `yaml:"outage"`   // longest time without an acknowledged write; 0: any
	GivenUp bool     `yaml:"given_up"` // the target cannot take over: the leader must give up after an election timeout, and stay leader
}

func (*transfer) binds() bool { return true }

func (t *transfer) validate(v value, _ *Step) {
	v.at("to").optionalNodes(t.To)
	if t.GivenUp && !t.To.given() {
		v.at("given_up").Wrong("the key `to` is missing: name the node that cannot take over")
	}
}

// requestedTransfer records one leadership transfer, so that judgeTransfers can judge it after the run.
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

func (t *transfer) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, st.within())
	defer cancel()
	h := requestedTransfer{step: st.Name, outage: time.Duration(t.Outage), givenUp: t.GivenUp, preVote: r.s.Cluster.Flags["pre-vote"] != "false"}
	var err error
	if h.from, err = r.pickOne(ctx, st, Selector{items: []item{{target: targetLeader}}}, isRunning); err != nil {
		return nil, err
	}
	if t.To.given() {
		if h.to, err = r.pickOne(ctx, st, t.To, isRunning); err != nil {
			return nil, err
		}
		if h.to == h.from {
			return nil, fmt.Errorf("%s leads already: name another node", h.to)
		}
	}
	r.setMark()
	h.term = r.mark.snapshot.Views[h.from].Term
	status, answer, err := r.requestTransfer(ctx, &h)
	if err != nil {
		return nil, timedOut(err, "a response to the transfer", st.within(), mustHappen)
	}
	r.log.Info("transfer answered", "from", h.from, "to", h.to, "status", status, "took", time.Duration(h.answered-h.asked), "answer", string(answer))
	leader := &h.from
	if h.givenUp {
		err = r.checkGivenUp(&h, status, answer)
	} else {
		leader, err = &h.to, r.awaitSuccessor(ctx, &h, status, answer)
	}
	if err != nil {
		return nil, timedOut(err, "a new leader after the transfer from "+h.from, st.within(), mustHappen)
	}
	r.transfers = append(r.transfers, h)
	return []string{*leader}, nil
}

// requestTransfer sends the request and waits for the response.
func (r *run) requestTransfer(ctx context.Context, h *requestedTransfer) (status int, answer []byte, err error) {
	var body []byte
	if h.to != "" {
		body = fmt.Appendf(nil, `{"to":%q}`, h.to)
	}
	client := newClient()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // the old leader must answer
	defer client.CloseIdleConnections()
	h.asked = record.Monotonic()
	status, answer, err = send(ctx, client, http.MethodPost, r.url(h.from)+"/v1/leader/transfer", body)
	h.answered = record.Monotonic()
	return status, answer, err
}

// awaitSuccessor waits for the new leader, and checks how it was elected.
func (r *run) awaitSuccessor(ctx context.Context, h *requestedTransfer, status int, answer []byte) error {
	if err := h.checkResponse(status, answer); err != nil {
		return err
	}
	since := len(r.mark.snapshot.Elections)
	err := r.cluster.Await(ctx, "an election", func(s cluster.Snapshot) bool { return len(s.Elections) > since })
	if err != nil {
		return err
	}
	if err := h.checkElections(r.cluster.Snapshot().Elections[since:]); err != nil {
		return err
	}
	return r.cluster.Await(ctx, "the new leader", func(s cluster.Snapshot) bool { return s.Leader() == h.to })
}

// checkResponse checks the response to a transfer that must succeed, and notes the new leader.
func (h *requestedTransfer) checkResponse(status int, answer []byte) error {
	target := h.to
	if target == "" {
		target = "another node"
	}
	switch status {
	case http.StatusOK:
	case http.StatusGatewayTimeout, http.StatusTemporaryRedirect:
		return tooLate("%s did not transfer the leadership to %s: status %d %s", h.from, target, status, answer)
	default:
		return violated("%s rejected the request to transfer the leadership to %s: status %d %s", h.from, target, status, answer)
	}
	var now struct {
		Leader string `json:"leader"`
		Term   uint64 `json:"term"`
	}
	if err := json.Unmarshal(answer, &now); err != nil {
		return violated("%s answered a transfer with %q: %v", h.from, answer, err)
	}
	switch {
	case h.to != "" && now.Leader != h.to, now.Leader == h.from, now.Leader == "":
		return tooLate("after the transfer to %s, %s answers that %q leads", target, h.from, now.Leader)
	case now.Term <= h.term:
		return violated("%s led term %d, and answers that its successor leads term %d", h.from, h.term, now.Term)
	}
	h.to = now.Leader
	return nil
}

// checkElections checks that there was exactly one election since the request, and that the target won it in the next term. The transfer
// must have started that election, not an election timeout.
func (h *requestedTransfer) checkElections(since []cluster.Election) error {
	switch e := since[0]; {
	case len(since) > 1, e.Node != h.to, e.Term != h.term+1:
		return tooLate("the transfer must lead to one election, of %s in term %d: there were %v", h.to, h.term+1, since)
	case e.PreVote && h.preVote:
		return tooLate("%s was elected after an election timeout, and not because %s told it to campaign", h.to, h.from)
	}
	return nil
}

// checkGivenUp checks a transfer to a node that cannot take over.
func (r *run) checkGivenUp(h *requestedTransfer, status int, answer []byte) error {
	timeout, took := r.electionTimeout(), time.Duration(h.answered-h.asked)
	switch {
	case status != http.StatusGatewayTimeout:
		return violated("%s cannot take over, but %s answered the transfer with status %d %s", h.to, h.from, status, answer)
	case took < timeout:
		return violated("%s gave up the transfer to %s after %v, before an election timeout (%v)", h.from, h.to, took, timeout)
	case took > 2*timeout:
		return tooLate("%s gave up the transfer to %s only after %v; the election timeout is %v", h.from, h.to, took, timeout)
	}
	now := r.cluster.Snapshot()
	if v := now.Views[h.from]; !v.Leads() || v.Term != h.term || len(now.Elections) > len(r.mark.snapshot.Elections) {
		return tooLate("%s must still lead term %d after the transfer: it is %s in term %d", h.from, h.term, v.Role, v.Term)
	}
	return nil
}

// judgeTransfers adds a finding: for how long no write was acknowledged during each transfer.
func (r *run) judgeTransfers() {
	if len(r.transfers) == 0 {
		return
	}
	f := check.Finding{Check: findOutage, Verdict: check.Pass}
	longest := time.Duration(0)
	acks := acknowledged(r.load.History())
	for _, h := range r.transfers {
		outage := h.outageIn(acks)
		line := fmt.Sprintf("%s: from %s to %s, answered after %v, no acknowledged write for %v", h.step, h.from, h.to,
			time.Duration(h.answered-h.asked).Round(time.Millisecond), outage.Round(time.Millisecond))
		f.Evidence = append(f.Evidence, line)
		if !h.givenUp {
			longest = max(longest, outage)
		}
		if h.outage > 0 && outage > h.outage && f.Verdict == check.Pass {
			f.Verdict, f.When, f.Node = check.Fail, h.asked, h.from
			f.Summary = fmt.Sprintf("%s, more than the %v allowed", line, h.outage)
		}
	}
	if f.Verdict == check.Pass {
		f.Summary = fmt.Sprintf("%d transfers; during those that succeeded, the longest time without an acknowledged write was %v", len(r.transfers), longest.Round(time.Millisecond))
	}
	r.late[findOutage] = true
	r.findings = append(r.findings, f)
}

// ack is the acknowledgement of a write.
type ack struct {
	mono int64
	term uint64
}

// acknowledged returns the acknowledgements of writes in order of time.
func acknowledged(history []load.Operation) []ack {
	var acks []ack
	for _, op := range history {
		if op.Outcome == load.OK && op.Kind.Write() {
			acks = append(acks, ack{op.Return, op.Term})
		}
	}
	slices.SortFunc(acks, func(a, b ack) int { return cmp.Compare(a.mono, b.mono) })
	return acks
}

// outageIn returns the longest gap between acknowledgements during the transfer. The measurement starts at the last acknowledgement before
// the request, and stops at the first one from the new leader. If the transfer is expected to fail, the measurement stops at the first
// acknowledgement after the response. outageIn returns math.MaxInt64 if that acknowledgement never came.
func (h *requestedTransfer) outageIn(acks []ack) time.Duration {
	longest, last := int64(0), h.asked
	for _, a := range acks {
		if a.mono < h.asked {
			last = a.mono
			continue
		}
		longest, last = max(longest, a.mono-last), a.mono
		if a.term > h.term || h.givenUp && a.mono > h.answered {
			return time.Duration(longest)
		}
	}
	return math.MaxInt64
}
