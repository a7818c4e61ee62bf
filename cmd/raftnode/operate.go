package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"text/tabwriter"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv/httpclient"
	"whitewater/pkg/raft/protocol"
)

// membersCommand shows the members, or changes them in one step.
func membersCommand(flags *pflag.FlagSet) action {
	add := flags.StringArray("add", nil, "add the node `NAME=HOST:PORT`, which was started with --join, or make the learner NAME a voter; can be repeated")
	learner := flags.Bool("learner", false, "add the nodes of --add as learners, which receive the log but do not vote")
	remove := flags.StringArray("remove", nil, "remove the member `NAME`; can be repeated")
	force := flags.Bool("force", false, "remove members even if no majority of the remaining voters answers, which stops the cluster")
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		r := httpclient.Request{Method: http.MethodGet, Path: "/v1/members"}
		if *force {
			if len(*add)+len(*remove) == 0 {
				return exitSettings, errors.New("--force needs a change: name the member with --remove")
			}
			r.Header = http.Header{"Raft-Force": {"true"}}
		}
		if len(*add)+len(*remove) > 0 {
			r.Method = http.MethodPost
			r.Body = encodeChange(*add, *remove, *learner)
		} else if *learner {
			return exitSettings, errors.New("--learner needs --add: name the node to add")
		}
		body, _, err := s.do(ctx, r)
		if err != nil {
			return exitFailed, err
		}
		var members struct {
			Joint   bool              `json:"joint"`
			Members []protocol.Member `json:"members"`
		}
		return exitOK, s.answer(body, &members, func() string {
			var b strings.Builder
			table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
			fmt.Fprint(table, "NAME\tSUFFRAGE\tADDRESS")
			for _, m := range members.Members {
				fmt.Fprintf(table, "\n%s\t%s\t%s", m.ID, m.Suffrage, orDash(m.Address))
			}
			table.Flush()
			if (protocol.Configuration{Joint: members.Joint, Members: members.Members}).Changing() {
				b.WriteString("\nThe members are being changed: raftnode status shows who is missing.")
			}
			return b.String()
		})
	})
}

// encodeChange returns the body of POST /v1/members. The node checks the names and addresses.
func encodeChange(add, remove []string, learner bool) []byte {
	type member struct {
		ID      string `json:"id"`
		Address string `json:"address,omitempty"`
		Learner bool   `json:"learner,omitempty"`
	}
	var change struct {
		Add    []member `json:"add,omitempty"`
		Remove []string `json:"remove,omitempty"`
	}
	for _, text := range add {
		id, address, _ := strings.Cut(text, "=")
		change.Add = append(change.Add, member{id, address, learner})
	}
	change.Remove = remove
	return encode(change)
}

// newLeader is the request for a transfer, and its response.
type newLeader struct {
	To     protocol.NodeID `json:"to,omitempty"`
	Leader protocol.NodeID `json:"leader,omitempty"`
	Term   protocol.Term   `json:"term,omitempty"`
}

// transferCommand transfers the leadership. It also succeeds if the target is already the leader.
func transferCommand(flags *pflag.FlagSet) action {
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		var request newLeader
		if len(s.args) == 1 {
			request.To = protocol.NodeID(s.args[0])
		}
		body, _, err := s.do(ctx, httpclient.Request{Method: http.MethodPost, Path: "/v1/leader/transfer", Body: encode(request)})
		if refused, ok := errors.AsType[*httpclient.Error](err); ok && refused.Status == http.StatusBadRequest && request.To != "" {
			if c, viewErr := s.view(ctx); viewErr == nil && c.Leader == request.To {
				body, err = append(encode(newLeader{Leader: c.Leader, Term: c.Node(c.Leader).Term}), '\n'), nil
			}
		}
		if err != nil {
			return exitFailed, err
		}
		var result newLeader
		return exitOK, s.answer(body, &result, func() string { return fmt.Sprintf("%s is the leader of term %d", result.Leader, result.Term) })
	})
}

func encode(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // all types that callers pass can be encoded
	}
	return text
}

// snapshotCommand makes a node compact its log, or downloads a backup.
func snapshotCommand(flags *pflag.FlagSet) action {
	file := flags.String("backup", "", "write a backup of all keys to `FILE`, for raftnode restore, instead of making the node take a snapshot; an earlier backup becomes FILE.previous")
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		if *file != "" {
			return s.backup(ctx, *file)
		}
		response, err := s.client.Do(ctx, httpclient.Request{Method: http.MethodPost, Path: "/v1/snapshot"})
		if err != nil {
			return exitFailed, err
		}
		body, err := io.ReadAll(response.Body)
		if err = errors.Join(err, response.Body.Close()); err != nil {
			return exitFailed, err
		}
		return exitOK, s.answer(body, &struct{}{}, func() string {
			return fmt.Sprintf("the node at %s takes a snapshot and shortens its log", response.Request.URL.Host)
		})
	})
}
