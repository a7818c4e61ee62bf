package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

// clientOf returns a function that runs a command against nodes of a cluster, and returns its exit code and both outputs.
func (c *cluster) clientOf(ids ...string) func(args ...string) (code int, stdout, stderr string) {
	var urls []string
	for _, id := range ids {
		urls = append(urls, c.nodes[id].http)
	}
	return func(args ...string) (int, string, string) {
		var stdout, stderr bytes.Buffer
		code := run(append(args, "--url", strings.Join(urls, ",")), nil, &stdout, &stderr)
		return code, stdout.String(), stderr.String()
	}
}

// TestCommands: a client that knows one follower can do everything that the leader does.
func TestCommands(t *testing.T) {
	c := newCluster(t, stableLeader()...)
	leader, follower := c.leader("n1")
	command := c.clientOf(follower)
	backup := filepath.Join(t.TempDir(), "all.snap")
	for _, test := range []struct {
		args   []string
		code   int
		output string // a part of stdout, or of stderr if the code is not 0
	}{
		{[]string{"put", "a/b", "first"}, 0, "a/b has revision "},
		{[]string{"get", "a/b"}, 0, "first"},
		{[]string{"get", "a/b", "--json"}, 0, `"value":"first"`},
		{[]string{"put", "a/b", "second", "--if-absent"}, 1, "raftnode: put: nothing was written: the key's revision is "},
		{[]string{"put", "a/b", "second", "--if-revision", "0"}, 3, "use --if-absent"},
		{[]string{"put", "a/b", "\xff", "--json"}, 0, `"revision":`},
		{[]string{"get", "a/b", "--json"}, 0, `"value_base64":"/w=="`},
		{[]string{"get", "a/b", "--json", "--stale"}, 0, `{"key":"a/b","revision":`},
		{[]string{"delete", "a/b"}, 0, "deleted a/b"},
		{[]string{"delete", "a/b"}, 0, `there was no key "a/b"`},
		{[]string{"get", "a/b"}, 1, `raftnode: get: there is no key "a/b"`},
		{[]string{"members"}, 0, "\n" + leader + "    voter     127.0.0.1:"},
		{[]string{"members", "--add", "n4=nowhere"}, 1, `add has address "nowhere" for n4`},
		{[]string{"members", "--learner"}, 3, "--learner needs --add"},
		{[]string{"snapshot"}, 0, "takes a snapshot"},
		{[]string{"snapshot", "--backup", backup}, 0, "backup up to entry "},
		{[]string{"transfer", follower}, 0, follower + " is the leader of term "},
		{[]string{"transfer", follower, "--json"}, 0, `{"leader":"` + follower + `","term":`}, // it leads already
		{[]string{"transfer", "n9"}, 1, `to="n9"`},
		{[]string{"put", "a"}, 0, "a has revision "},
		{[]string{"status", "--watch=1ms"}, 3, "must be at least 100ms"},
		{[]string{"status", "more"}, 3, "got 1 argument: write raftnode status"},
		{[]string{"statuses"}, 3, `unknown command "statuses"`},
	} {
		code, stdout, stderr := command(test.args...)
		output := stdout
		if test.code != 0 {
			output = stderr
		}
		if code != test.code || !strings.Contains(output, test.output) {
			t.Errorf("%q: exit code %d, want %d with %q:\n%s%s", test.args, code, test.code, test.output, stdout, stderr)
		}
	}
	if code, stdout, stderr := command("members", "--remove", leader); code != 0 || strings.Contains(stdout, leader) {
		t.Errorf("members --remove %s: %d\n%s%s", leader, code, stdout, stderr)
	}
	if _, err := os.Stat(backup); err != nil {
		t.Error(err)
	}
}

// TestStatus: one node's address is enough to see all of them, and the exit code tells whether there is a quorum.
func TestStatus(t *testing.T) {
	c := newCluster(t, stableLeader()...)
	leader, follower := c.leader("n1")
	status := c.clientOf(follower)
	read := func(want, problems int) (view overview.Cluster) {
		t.Helper()
		for deadline := time.Now().Add(startTimeout); ; {
			code, stdout, stderr := status("status", "--json")
			view = overview.Cluster{}
			if err := json.Unmarshal([]byte(stdout), &view); err != nil {
				t.Fatalf("%v: %s%s", err, stdout, stderr)
			}
			if code == want && len(view.Problems) == problems {
				return view
			}
			if time.Now().After(deadline) {
				t.Fatalf("exit code %d, want %d and %d problems: %s", code, want, problems, stdout)
			}
		}
	}
	view := read(exitOK, 0)
	if view.Leader != protocol.NodeID(leader) || len(view.Nodes) != 3 {
		t.Errorf("got %+v", view)
	}
	for _, n := range view.Nodes {
		if n.URL != c.nodes[string(n.ID)].http || n.DiskFreeBytes == 0 || n.ContactMS == nil || n.Heartbeats == nil {
			t.Errorf("%s: %+v", n.ID, n.State)
		}
	}
	for id, p := range c.nodes {
		if id != follower {
			if _, err := p.stop(syscall.SIGKILL); err != nil {
				t.Fatal(err)
			}
		}
	}
	read(exitFailed, 3) // one about the quorum, and one for each node that is down
	if _, stdout, _ := status("status"); !strings.Contains(stdout, "\n"+leader+"    no answer ") || !strings.Contains(stdout, "only "+follower+" can be reached") {
		t.Errorf("the table is\n%s", stdout)
	}
}
