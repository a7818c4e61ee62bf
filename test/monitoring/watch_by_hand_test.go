package monitoring_test

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func putExecutables(t *testing.T, folder string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
}

func TestWatch_ScrapesNamedNodesWithTLSAndToken(t *testing.T) {
	if testing.Short() {
		t.Skip("Prometheus begins to scrape only after 5 s")
	}
	findPrometheus(t)
	t.Parallel()
	node := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") == "Bearer new" {
			fmt.Fprintln(w, "raft_term 7")
		}
	}))
	defer node.Close()
	root := layOut(t, nil)
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: node.Certificate().Raw})
	putExecutables(t, root, map[string]string{"our team's.crt": string(authority), "tokens": "\nnew\nold\n"})
	s := startWatch(t, root, "NODES=a="+node.Listener.Addr().String(), "RAFTNODE_TLS_CA=our team's.crt", "RAFTNODE_TOKEN_FILE=tokens")
	s.await("the node's term", func() bool { return len(s.now(`raft_term{job="raft", cluster="by-hand", node="a"} == 7`)) == 1 })
}

// fakeStatus returns a script that stands in for raftnode status --json.
func fakeStatus(nodes string) string {
	return "#!/bin/sh\necho '{\"cluster\":\"c\",\"nodes\":[" + nodes + "]}'\nexit 1\n"
}

func TestWatch_FollowsALaterClusterAndItsMembers(t *testing.T) {
	if testing.Short() {
		t.Skip("Prometheus begins to scrape only after 5 s")
	}
	findPrometheus(t)
	t.Parallel()
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "raft_term 7") }))
	defer node.Close()
	root, programs := layOut(t, nil), t.TempDir()
	if err := os.RemoveAll(filepath.Join(root, ".up")); err != nil {
		t.Fatal(err)
	}
	putExecutables(t, programs, map[string]string{"raftnode": "#!/bin/sh\nexec sh \"$0.status\"\n", "raftnode.status": "exit 1\n"})
	s := startWatch(t, root, "BIN="+programs)
	for _, member := range []string{"n1", "added"} {
		putExecutables(t, programs, map[string]string{"raftnode.status": fakeStatus(fmt.Sprintf(`{"id":%q,"url":%q}`, member, node.URL))})
		s.await(member+" to be the only node", func() bool {
			terms := s.now(`raft_term{job="raft", cluster="by-hand"}`)
			return len(terms) == 1 && terms[0].labels["node"] == member
		})
	}
}

func TestWatch_ChoosesTargetsByHand(t *testing.T) {
	root := layOut(t, nil)
	if err := os.RemoveAll(filepath.Join(root, ".up")); err != nil {
		t.Fatal(err)
	}
	programs := t.TempDir()
	putExecutables(t, programs, map[string]string{
		"prometheus": "#!/bin/sh\ncat \"${2%/*}\"/../../by-hand/*\n",
		"chaosproxy": "#!/bin/sh\n",
		"raftnode":   fakeStatus(`{"id":"n1","url":"http://127.0.0.1:8101"},{"id":"n2","address":"127.0.0.1:7102","error":"no answer"}`),
	})
	for variable, want := range map[string]string{
		"NODES=":                   "It scrapes n1=127.0.0.1:8101,n2=127.0.0.1:8102 and the proxy at 127.0.0.1:8474.",
		"NODES=a=[::1]:1,b=host:2": `{"targets": ["[::1]:1"], "labels": {"cluster": "by-hand", "node": "a"}}`,
		"NODES=a=host:1":           "It scrapes a=host:1.",
		"NODES=n2=host:2":          "It scrapes n1=127.0.0.1:8101,n2=host:2.",
		"NODES=127.0.0.1:8101":     "give each node's id",
	} {
		command := watch(t, root)
		command.Env = []string{"PATH=" + programs + ":" + os.Getenv("PATH"), "BIN=" + programs, variable}
		if output, err := command.CombinedOutput(); !strings.Contains(string(output), want) {
			t.Errorf("with %s: %v, want %q in:\n%s", variable, err, want, output)
		}
	}
}

func TestWatch_RefusesABadSettingOnlyForNamedNodes(t *testing.T) {
	root, programs := layOut(t, nil), t.TempDir()
	putExecutables(t, programs, map[string]string{"prometheus": "#!/bin/sh\ncat \"$2\"\n"})
	for setting, remedy := range map[string]string{
		"PROXY_API=8474":           "give the HOST:PORT",
		"RAFTNODE_TLS_CA=none":     "correct RAFTNODE_TLS_CA",
		"RAFTNODE_TOKEN_FILE=none": "correct RAFTNODE_TOKEN_FILE",
	} {
		for nodes, shouldStart := range map[string]bool{"NODES=": true, "NODES=a=127.0.0.1:1": false} {
			command := watch(t, root)
			command.Env = []string{"PATH=" + programs + ":" + os.Getenv("PATH"), "BIN=" + programs, setting, nodes}
			output, err := command.CombinedOutput()
			text := string(output)
			isUsed := strings.Contains(text, "tls_config") || strings.Contains(text, "authorization")
			if (err == nil) != shouldStart || !strings.Contains(text, remedy) || isUsed {
				t.Errorf("with %s %s: %v, want a start: %v, %q and no use of the setting in:\n%s", setting, nodes, err, shouldStart, remedy, text)
			}
		}
	}
}
