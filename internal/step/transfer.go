package step

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/internal/selector"
	"whitewater/internal/stage"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/record"
	"whitewater/pkg/harness/system"
	"whitewater/pkg/harness/yamlfile"
)

// Transfer transfers the leadership. The step ends when the new leader leads, or the old one has given up.
type Transfer struct {
	To      selector.Selector `yaml:"to"`       // one node; default: the leader chooses
	Outage  yamlfile.Duration `yaml:"outage"`   // longest time without an acknowledged write; 0: any
	GivenUp bool              `yaml:"given_up"` // the target cannot take over: the leader must give up after an election timeout, and stay leader
}

func (*Transfer) Key() string             { return "transfer" }
func (*Transfer) Does() string            { return "[transfers](#transfer) the leadership" }
func (*Transfer) Needs() []system.Ability { return []system.Ability{system.EventLog} }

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
	if t.To.Given() {
		if h.to, err = s.PickOne(ctx, st, t.To, stage.IsRunning); err != nil {
			return nil, err
		}
		if h.to == h.from {
			return nil, fmt.Errorf("%s leads already: name another node", h.to)
		}
	}
	s.SetMark()
	h.term = s.Mark.Snapshot.Views[h.from].Term
	status, answer, err := requestTransfer(ctx, s, &h)
	if err != nil {
		return nil, stage.TimedOut(err, "a response to the transfer", st.Within, stage.MustHappen)
	}
	s.Log.Info("transfer answered", "from", h.from, "to", h.to, "status", status, "took", time.Duration(h.answered-h.asked), "answer", string(answer))
	leader := &h.from
	if h.givenUp {
		err = checkGivenUp(s, &h, status, answer)
	} else {
		leader, err = &h.to, awaitSuccessor(ctx, s, &h, status, answer)
	}
	if err != nil {
		return nil, stage.TimedOut(err, "a new leader after the transfer from "+h.from, st.Within, stage.MustHappen)
	}
	s.Journal.Add(runfolder.Entry{Transfer: &runfolder.Transfer{
		Step: h.step, From: h.from, To: h.to, Term: h.term, Asked: h.asked, Answered: h.answered, Outage: h.outage, GivenUp: h.givenUp,
	}})
	return []string{*leader}, nil
}

// requestTransfer sends the request and waits for the response.
func requestTransfer(ctx context.Context, s *stage.Stage, h *requestedTransfer) (status int, answer []byte, err error) {
	var body []byte
	if h.to != "" {
		body = fmt.Appendf(nil, `{"to":%q}`, h.to)
	}
	client := newClient()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // the old leader must answer
	defer client.CloseIdleConnections()
	h.asked = record.Monotonic()
	status, answer, err = send(ctx, client, http.MethodPost, s.Endpoint(h.from).URL+"/v1/leader/transfer", body)
	h.answered = record.Monotonic()
	return status, answer, err
}

// awaitSuccessor waits for the new leader, and checks how it was elected.
func awaitSuccessor(ctx context.Context, s *stage.Stage, h *requestedTransfer, status int, answer []byte) error {
	if err := h.checkResponse(status, answer); err != nil {
		return err
	}
	since := len(s.Mark.Snapshot.Elections)
	err := s.Cluster.Await(ctx, "an election", func(s cluster.Snapshot) bool { return len(s.Elections) > since })
	if err != nil {
		return err
	}
	if err := h.checkElections(s.Cluster.Snapshot().Elections[since:]); err != nil {
		return err
	}
	return s.Cluster.Await(ctx, "the new leader", func(s cluster.Snapshot) bool { return s.Leader() == h.to })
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
		return stage.TooLate("%s did not transfer the leadership to %s: status %d %s", h.from, target, status, answer)
	default:
		return stage.Violated("%s rejected the request to transfer the leadership to %s: status %d %s", h.from, target, status, answer)
	}
	var now struct {
		Leader string `json:"leader"`
		Term   uint64 `json:"term"`
	}
	if err := json.Unmarshal(answer, &now); err != nil {
		return stage.Violated("%s answered a transfer with %q: %v", h.from, answer, err)
	}
	switch {
	case h.to != "" && now.Leader != h.to, now.Leader == h.from, now.Leader == "":
		return stage.TooLate("after the transfer to %s, %s answers that %q leads", target, h.from, now.Leader)
	case now.Term <= h.term:
		return stage.Violated("%s led term %d, and answers that its successor leads term %d", h.from, h.term, now.Term)
	}
	h.to = now.Leader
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

// checkGivenUp checks a transfer to a node that cannot take over.
func checkGivenUp(s *stage.Stage, h *requestedTransfer, status int, answer []byte) error {
	timeout, took := s.System.ElectionTimeout(s.Flags), time.Duration(h.answered-h.asked)
	switch {
	case status != http.StatusGatewayTimeout:
		return stage.Violated("%s cannot take over, but %s answered the transfer with status %d %s", h.to, h.from, status, answer)
	case took < timeout:
		return stage.Violated("%s gave up the transfer to %s after %v, before an election timeout (%v)", h.from, h.to, took, timeout)
	case took > 2*timeout:
		return stage.TooLate("%s gave up the transfer to %s only after %v; the election timeout is %v", h.from, h.to, took, timeout)
	}
	now := s.Cluster.Snapshot()
	if v := now.Views[h.from]; !v.Leads() || v.Term != h.term || len(now.Elections) > len(s.Mark.Snapshot.Elections) {
		return stage.TooLate("%s must still lead term %d after the transfer: it is %s in term %d", h.from, h.term, v.Role, v.Term)
	}
	return nil
}
