package kv

import (
	"context"
	"errors"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// maxChangeBytes limits the body of a change of members. It has room for protocol.MaxMembers.
const maxChangeBytes = 64 << 10

const changeForm = `{"add":[{"id":"NAME","address":"HOST:PORT","learner":false}],"remove":["NAME"]}`

// membersBody is the configuration that this node uses.
type membersBody struct {
	Index     protocol.Index    `json:"index"` // index of its entry or snapshot; 0: the cluster's first configuration
	Committed bool              `json:"committed"`
	Joint     bool              `json:"joint"`
	Members   []protocol.Member `json:"members"`
}

func membersOf(st raft.Status) membersBody {
	c := st.Configuration
	return membersBody{
		Index: st.ConfigurationIndex, Committed: st.ConfigurationCommitted,
		Joint: c.Joint, Members: append([]protocol.Member{}, c.Members...),
	}
}

// members handles GET /v1/members.
func (s *Service) members(w http.ResponseWriter, _ *http.Request) error {
	writeJSON(w, http.StatusOK, membersOf(s.replica.Status()))
	return nil
}

// changeMembers handles POST /v1/members. It adds and removes members in one change.
func (s *Service) changeMembers(w http.ResponseWriter, r *http.Request) error {
	var request changeRequest
	if err := readJSON(w, r, maxChangeBytes, changeForm, &request); err != nil {
		return err
	}
	change, err := request.change()
	if err != nil {
		return err
	}
	return s.change(w, r, change)
}

// removeMember handles DELETE /v1/members/ID. If the member is still joining, this cancels the change that adds it.
func (s *Service) removeMember(w http.ResponseWriter, r *http.Request) error {
	id := protocol.NodeID(strings.TrimPrefix(r.URL.Path, "/v1/members/"))
	if id == "" {
		return badRequest("the member's name is empty: write /v1/members/NAME")
	}
	return s.change(w, r, protocol.Change{Remove: []protocol.NodeID{id}})
}

// changeRequest is the body of a change of members.
type changeRequest struct {
	Add []struct {
		ID      protocol.NodeID `json:"id"`
		Address string          `json:"address"`
		Learner bool            `json:"learner"`
	} `json:"add"`
	Remove []protocol.NodeID `json:"remove"`
}

// change checks names and addresses. The replica checks the rest against the current members.
func (c changeRequest) change() (protocol.Change, error) {
	if len(c.Add)+len(c.Remove) == 0 {
		return protocol.Change{}, badRequest("the change is empty: the body must be %s", changeForm)
	}
	change := protocol.Change{Remove: c.Remove}
	for _, m := range c.Add {
		if !ValidMember(string(m.ID)) {
			return protocol.Change{}, badRequest("add has id %q: use 1 to 32 letters, digits, dots, dashes or underscores", m.ID)
		}
		if m.Address != "" && !validAddress(m.Address) {
			return protocol.Change{}, badRequest("add has address %q for %s: use the HOST:PORT where other members can reach it", m.Address, m.ID)
		}
		suffrage := protocol.Voter
		if m.Learner {
			suffrage = protocol.Learner
		}
		change.Add = append(change.Add, protocol.Member{ID: m.ID, Suffrage: suffrage, Address: m.Address})
	}
	return change, nil
}

// ValidMember reports whether name is a valid member name: 1 to 32 letters, digits, dots, dashes or underscores. Such a
// name needs no escaping in flags, paths and labels.
func ValidMember(name string) bool {
	allowed := func(r rune) bool {
		return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("._-", r)
	}
	return name != "" && len(name) <= 32 && strings.IndexFunc(name, func(r rune) bool { return !allowed(r) }) < 0
}

func validAddress(address string) bool {
	host, port, err := net.SplitHostPort(address)
	if err != nil || host == "" || len(address) > 256 {
		return false
	}
	n, err := strconv.ParseUint(port, 10, 16)
	return err == nil && n > 0
}

// change makes a change of members. It responds when the change is complete, or with 202 after RequestTimeout.
func (s *Service) change(w http.ResponseWriter, r *http.Request, change protocol.Change) error {
	if st := s.replica.Status(); st.Role != protocol.Leader {
		return notLeader(st)
	}
	switch force := r.Header.Get("Raft-Force"); force {
	case "true":
	case "", "false":
		change.AliveSince = time.Now()
	default:
		return badRequest("the header Raft-Force is %q: use true or false", force)
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.options.RequestTimeout)
	defer cancel()
	status := http.StatusOK
	if err := s.replica.ChangeMembers(ctx, change); err != nil {
		if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
			return s.notChanged(r, err)
		}
		status = http.StatusAccepted // the change continues
	}
	st := s.replica.Status()
	s.setHeaders(w) // the change may have removed the leader
	writeJSON(w, status, membersOf(st))
	return nil
}

// changeInProgress tells the user when the current membership change will finish, or how to cancel it.
func changeInProgress(c protocol.Configuration) string {
	if c.Joint {
		return "wait until majorities of both the old and the new voters have stored the change: " + c.String()
	}
	return "to cancel it, DELETE /v1/members/ID of a member that is joining: " + c.String()
}

// notChanged returns the response for a change of members that failed.
func (s *Service) notChanged(r *http.Request, err error) *rejection {
	switch {
	case errors.Is(err, raft.ErrNotLeader):
		return notLeader(s.replica.Status())
	case errors.Is(err, raft.ErrChange):
		return badRequest("%v; the members are %s", err, s.replica.Status().Configuration)
	case errors.Is(err, raft.ErrNoQuorum):
		return reject(http.StatusConflict, "no_quorum", "%v. Nothing was changed. First repair or remove the members that fail. "+
			"To make the change although it stops the cluster, use raftnode members --force, or the header Raft-Force: true", err)
	case errors.Is(err, raft.ErrChanging):
		return reject(http.StatusConflict, "change_in_progress", "%v: %s", err, changeInProgress(s.replica.Status().Configuration))
	case errors.Is(err, raft.ErrTransferring):
		return reject(http.StatusConflict, "transfer_in_progress", "%v", err)
	case errors.Is(err, raft.ErrCanceled):
		return unknown(http.StatusConflict, "change_canceled", "%v: members that it added as learners may remain", err)
	case errors.Is(err, raft.ErrStopped):
		return unknown(http.StatusGatewayTimeout, "stopping", "%v", err)
	}
	return unknown(http.StatusGatewayTimeout, "leadership_lost", "%v: the next leader completes the change if its log has it", err)
}
