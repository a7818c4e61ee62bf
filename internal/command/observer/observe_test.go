package observer

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

// fakeNode serves the pages of a raftnode.
type fakeNode struct {
	mu                        sync.Mutex
	id, cluster, role, leader string
	token                     string
	won, commit, uncommitted  int
	heartbeatPeak             int
	step                      int // each scrape changes the commit index by this
	scrapes, failingScrape    int
	puts, putStatus           int
	down, full                bool
	directory                 string
	learner                   protocol.NodeID
	second                    *overview.SecondCluster
}

func (n *fakeNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case n.down:
		panic(http.ErrAbortHandler)
	case n.token != "" && r.Header.Get("Authorization") != "Bearer "+n.token:
		w.WriteHeader(http.StatusUnauthorized)
	case r.Method != http.MethodGet:
		n.puts++
		if n.putStatus == http.StatusOK {
			n.commit++
		}
		w.WriteHeader(n.putStatus)
	case r.URL.Path == "/v1/nodes":
		_ = json.NewEncoder(w).Encode(n.view())
	default:
		n.scrapes++
		n.commit += n.step
		if n.scrapes == n.failingScrape {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintf(w, fakeMetrics, n.scrapes, n.role, n.leader, n.won, n.commit, n.commit+n.uncommitted, n.heartbeatPeak)
	}
}

// view has only the node's own state, as if it could not reach the others.
func (n *fakeNode) view() overview.Cluster {
	view := overview.Cluster{ID: n.cluster, Asked: protocol.NodeID(n.id), Directories: []string{n.directory}}
	for _, id := range []protocol.NodeID{"n1", "n2", "n3"} {
		view.Nodes = append(view.Nodes, overview.Node{ID: id, Suffrage: protocol.Voter, Error: "no reply"})
	}
	if n.learner != "" {
		view.Node(n.learner).Suffrage = protocol.Learner
	}
	if own := view.Node(view.Asked); own != nil {
		index := protocol.Index(n.commit)
		own.State = &overview.State{
			Role: n.role, Term: 2, Leader: protocol.NodeID(n.leader), CommitIndex: index, AppliedIndex: index, DiskFull: n.full, SecondCluster: n.second,
		}
	}
	return view
}

const fakeMetrics = `raft_term 2
raft_members{suffrage="voter"} 3
raft_heartbeats_sent_total{peer="n1"} 9
raft_monotonic_seconds %d
raft_role{role=%q} 1
raft_known_leader{leader=%q} 1
raft_last_won_term %d
raft_commit_index %d
raft_last_log_index %d
raft_heartbeats_per_second_max{peer="n1"} %d
`

// fakeCluster is sound and idle. Its leader is n2.
type fakeCluster struct {
	Options
	n1, n2, n3 *fakeNode
}

func newFakeCluster(t *testing.T, serve func(http.Handler) *httptest.Server) *fakeCluster {
	c := &fakeCluster{Options: Options{For: time.Second}}
	start := func(id string) *fakeNode {
		n := &fakeNode{id: id, cluster: "c", role: "follower", leader: "n2", commit: 1000, putStatus: http.StatusTemporaryRedirect}
		server := serve(n)
		t.Cleanup(server.Close)
		c.Addresses = append(c.Addresses, server.Listener.Addr().String())
		if server.TLS != nil {
			c.CAFile = save(t, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})))
		}
		return n
	}
	c.n1 = start("n1")
	c.n2 = start("n2")
	c.n3 = start("n3")
	c.n2.role = "leader"
	c.n2.won = 2
	c.n2.heartbeatPeak = 10
	c.n2.putStatus = http.StatusOK
	return c
}

func save(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func (c *fakeCluster) expect(ctx context.Context, t *testing.T, want check.Verdict, pattern string) {
	t.Helper()
	var out strings.Builder
	got, err := Observe(ctx, c.Options, &out)
	if err != nil || got != want || !regexp.MustCompile(pattern).MatchString(out.String()) {
		t.Errorf("got %s (%v), want %s and %q in:\n%s", got, err, want, pattern, &out)
	}
	if puts := c.n1.puts + c.n2.puts + c.n3.puts; c.WriteKey == "" && puts > 0 {
		t.Errorf("%d writes without --write", puts)
	}
}

func TestObserve_Verdicts(t *testing.T) {
	t.Parallel()
	var cases sync.WaitGroup // they only wait, so all run at once
	for name, test := range map[string]struct {
		change  func(*fakeCluster)
		verdict check.Verdict
		pattern string
	}{
		"idle":            {func(*fakeCluster) {}, check.Pass, `verdict: pass \(not observed: commit-progress\)`},
		"other clients":   {func(c *fakeCluster) { c.n2.step = 1 }, check.Pass, `verdict: pass\n`},
		"own writes":      {func(c *fakeCluster) { c.WriteKey = "k" }, check.Pass, `advanced from 1000 to`},
		"old leader":      {func(c *fakeCluster) { c.n1.role, c.n1.leader, c.n1.won = "leader", "n1", 1 }, check.Pass, `follows n2`},
		"fast heartbeats": {func(c *fakeCluster) { c.n2.heartbeatPeak = 11 }, check.Fail, `heartbeat-rate .*n2 sent 11`},
		"two leaders":     {func(c *fakeCluster) { c.n3.won = 2 }, check.Fail, `election-safety .*term 2.*faults are not known`},
		"commit falls":    {func(c *fakeCluster) { c.n1.step = -1 }, check.Fail, `verdict: fail \(commit-monotonic\)`},
		"stuck":           {func(c *fakeCluster) { c.n2.uncommitted = 1 }, check.Unknown, `stays at 1000`},
		"no majority":     {func(c *fakeCluster) { c.n1.leader, c.n3.leader = "", "" }, check.Unknown, `unknown +leader`},
		"only a learner":  {func(c *fakeCluster) { c.n1.leader, c.n1.learner = "", "n3" }, check.Unknown, `unknown +leader`},
		"never joined":    {func(c *fakeCluster) { c.n3.leader, c.n3.commit = "", 0 }, check.Pass, `(?s)warning +health +n3 has never joined.* 1000 .*with 1 warning`},
		"full disk":       {func(c *fakeCluster) { c.n2.full = true }, check.Unknown, `unknown +health +Writes fail`},
		"split": {
			func(c *fakeCluster) {
				c.n3.directory, c.n3.won, c.n3.second = "old", 2, &overview.SecondCluster{Peers: []protocol.NodeID{"n2"}}
			},
			check.Unknown, `unknown +nodes +n3 at .* was not watched.*\nunknown +health +n3 has met a second cluster`,
		},
		"node down":       {func(c *fakeCluster) { c.n3.down = true }, check.Unknown, `did not answer at http.*\n.*member n3`},
		"all down":        {func(c *fakeCluster) { c.n1.down, c.n2.down, c.n3.down = true, true, true }, check.Unknown, `no answer`},
		"scrape fails":    {func(c *fakeCluster) { c.n3.failingScrape = 2 }, check.Unknown, `n3 did not answer 1 of`},
		"member left out": {func(c *fakeCluster) { c.Addresses = c.Addresses[:2] }, check.Unknown, `member n3`},
		"fail beside gap": {func(c *fakeCluster) { c.n3.down, c.n1.won = true, 2 }, check.Fail, `member n3`},
	} {
		cases.Go(func() {
			t.Run(name, func(t *testing.T) {
				c := newFakeCluster(t, httptest.NewServer)
				test.change(c)
				c.expect(t.Context(), t, test.verdict, test.pattern)
			})
		})
	}
	cases.Wait()
}

func TestObserve_RefusedWritesAreNoPass(t *testing.T) {
	if testing.Short() {
		t.Skip("the writer tries for 5 s")
	}
	t.Parallel()
	c := newFakeCluster(t, httptest.NewServer)
	c.WriteKey = "k"
	c.n2.putStatus = http.StatusInsufficientStorage
	c.expect(t.Context(), t, check.Unknown, `after 0 acknowledged writes, n2 answered 507`)
}

func TestObserve_NamesFailedWritesAndKeepsAFolder(t *testing.T) {
	t.Parallel()
	c := newFakeCluster(t, httptest.NewServer)
	c.WriteKey = "k"
	c.Out = t.TempDir()
	c.n1.putStatus = http.StatusServiceUnavailable
	c.expect(t.Context(), t, check.Pass, `warning +commit-progress +1 of \d+ writes failed.*n1 answered 503`)
	for name, want := range map[string]string{"report.html": "Longest without a write", "result.json": `"leader_changes":0`, "junit.xml": "writes failed"} {
		paths, _ := filepath.Glob(filepath.Join(c.Out, "*", name))
		if text, err := os.ReadFile(strings.Join(paths, "")); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s: %v, want %q in it", name, err, want)
		}
	}
}

func TestObserve_InterruptionIsNoPass(t *testing.T) {
	c := newFakeCluster(t, httptest.NewServer)
	c.For = time.Hour
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c.expect(ctx, t, check.Unknown, `interrupted after`)
}

func TestObserve_WaitsForALateNodeWithTLSAndToken(t *testing.T) {
	t.Parallel()
	const token = "0123456789abcdef0123456789abcdef"
	c := newFakeCluster(t, func(n http.Handler) *httptest.Server {
		var first sync.Once
		return httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			first.Do(func() { panic(http.ErrAbortHandler) })
			n.ServeHTTP(w, r)
		}))
	})
	c.n2.token = token
	c.TokenFile = save(t, token+"\nold"+token+"\n")
	c.Wait = time.Minute
	c.WriteKey = "k"
	c.expect(t.Context(), t, check.Pass, `verdict: pass\n`)
}

func TestObserve_RejectsBadInput(t *testing.T) {
	for want, change := range map[string]func(*fakeCluster){
		"no nodes":              func(c *fakeCluster) { c.Addresses = nil },
		"use one of them":       func(c *fakeCluster) { c.Local = 3 },
		"from 1 to 9":           func(c *fakeCluster) { c.Local = 10 },
		"at least 1s":           func(c *fakeCluster) { c.For = 0 },
		"must be the HOST:PORT": func(c *fakeCluster) { c.Addresses[0] += "/metrics" },
		"give each node once":   func(c *fakeCluster) { c.Addresses[0] = c.Addresses[1] },
		"nodes of one cluster":  func(c *fakeCluster) { c.n3.cluster = "other" },
		"with the same id":      func(c *fakeCluster) { c.n3.directory = "other" },
		"status of a raftnode":  func(c *fakeCluster) { c.n3.id = "" },
		"token is missing":      func(c *fakeCluster) { c.n3.token = "secret" },
		"uses TLS":              func(c *fakeCluster) { c.CAFile = "" },
		"nodes' authorities":    func(c *fakeCluster) { c.CAFile, c.Addresses[0] = "", "https://"+c.Addresses[0] },
		"does not use TLS":      func(c *fakeCluster) { c.Addresses = newFakeCluster(t, httptest.NewServer).Addresses },
	} {
		c := newFakeCluster(t, httptest.NewTLSServer)
		change(c)
		_, err := Observe(t.Context(), c.Options, &strings.Builder{})
		if _, usage := errors.AsType[shell.UsageError](err); !usage || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want a usage error with %q", err, want)
		}
	}
}
