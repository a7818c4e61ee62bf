package cluster

import (
	"slices"
	"testing"

	"whitewater/internal/system"
)

func TestSpec_AsksForEveryEvent(t *testing.T) {
	for file, want := range map[string]bool{"": false, "events.jsonl": true} {
		opts := &Options{System: &system.System{Command: []string{"true"}}, Dir: t.TempDir(), Nodes: 1}
		opts.System.Events.File = file
		n := &Node{}
		s := &starter{opts: opts, roster: &roster{nodes: []*Node{n}}, network: &wiring{}}
		if env := s.spec(n).Env; slices.Contains(env, "WHITEWATER_EVENTS=complete") != want {
			t.Errorf("with the event log %q, the environment is %q", file, env)
		}
	}
}

func TestForceChange_LeavesOtherRequestsAlone(t *testing.T) {
	for _, c := range []struct{ driver, path, header, want string }{
		{"raftnode", "/v1/members/n2", "Other", "true"},
		{"raftnode", "/v1/members", "raft-force", ""},
		{"raftnode", "/v1/snapshot", "Other", ""},
		{"http", "/v1/members", "Other", ""},
	} {
		var s system.System
		s.Client.Driver = c.driver
		call := system.Call{Send: "POST http://n1" + c.path, Headers: map[string]string{c.header: "false"}}
		if forceChange(&s, call); call.Headers["Raft-Force"] != c.want {
			t.Errorf("%+v: got %v", c, call.Headers)
		}
	}
}
