package consoletest

import (
	"bufio"
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/examples"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	raftdriver "whitewater/internal/driver/raftnode"
	"whitewater/internal/report/console"
	"whitewater/internal/system"
	"whitewater/pkg/bearer"
	"whitewater/pkg/harness/load"
)

// Token is the token of every console that Start returns.
const Token bearer.Token = "a-token-only-for-tests"

// patience is the limit of each wait. It is long, because the machine may be busy.
const patience = time.Minute

// Console is a console whose cluster runs.
type Console struct {
	*console.Console
	URL string // without the token

	// Disconnect ends all connections of browsers, as a restart of the console would.
	Disconnect func()
}

// Start starts three nodes and their console. All end with the test.
func Start(t *testing.T) *Console {
	t.Helper()
	dir := t.TempDir()
	bin, raftnode := cmdtest.Bin(t), readSystem(t)
	tokenFile := filepath.Join(dir, "token")
	if err := os.WriteFile(tokenFile, []byte(Token), 0o600); err != nil {
		t.Fatal(err)
	}
	var network proxy.Control
	nodes, err := cluster.Start(t.Context(), cluster.Options{
		System: raftnode, Dir: filepath.Join(dir, "cluster"), Bin: bin, Nodes: 3, Spares: 1, ClusterID: "console", NoEvents: true, ReadyTimeout: patience,
		Connect: func(url string) cluster.Proxy {
			network = proxy.Connect(url, "")
			return network
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		network.Close()
		if err := nodes.Close(); err != nil {
			t.Error(err)
		}
	})
	server := httptest.NewUnstartedServer(nil)
	c := &Console{URL: "http://" + server.Listener.Addr().String(), Disconnect: server.CloseClientConnections}
	c.Console, err = console.New(console.Options{
		System: raftnode, Cluster: nodes, Proxy: network.Client, Token: Token,
		Shell: console.Shell{
			Node: "harness node", Load: "harness load", Proxy: filepath.Join(bin, "chaosproxy") + " ctl --host " + nodes.ProxyURL(), Client: filepath.Join(bin, "raftnode"),
			URL: c.URL, TokenFile: tokenFile, ProxyURL: nodes.ProxyURL(),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	server.Config.Handler = c.Console
	server.Start()
	clients := startLoad(t, c, nodes)
	t.Cleanup(func() {
		clients.Stop()
		c.Close()
		server.CloseClientConnections() // streams of events do not end by themselves
		server.Close()
	})
	return c
}

// readSystem returns how to start a node.
func readSystem(t *testing.T) *system.System {
	t.Helper()
	text, err := examples.Files.ReadFile("raftnode.yaml")
	if err != nil {
		t.Fatal(err)
	}
	raftnode, err := system.Parse("raftnode.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	return raftnode
}

// startLoad writes and reads ten times a second.
func startLoad(t *testing.T, c *Console, nodes *cluster.Cluster) *load.Load {
	t.Helper()
	l, err := load.Start(t.Context(), load.Options{Driver: raftdriver.RaftNode{Logger: slog.New(slog.DiscardHandler)}, Clients: 2, Rate: 10, OnDone: c.Done}, func() []load.Node {
		var all []load.Node
		for _, e := range nodes.Endpoints() {
			if e.Started {
				all = append(all, load.Node{ID: e.ID, URL: e.URL})
			}
		}
		return all
	})
	if err != nil {
		t.Fatal(err)
	}
	c.Use(l)
	return l
}

// Await reads the console's events until a state fulfils the condition, and returns that state.
func (c *Console) Await(t *testing.T, what string, condition func(console.State) bool) console.State {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.URL+"/api/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	Token.Authorize(request)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	var s console.State
	lines := bufio.NewScanner(response.Body)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		data, ok := strings.CutPrefix(lines.Text(), "data: ")
		if !ok {
			continue
		}
		s = console.State{}
		if err := json.Unmarshal([]byte(data), &s); err != nil {
			t.Fatal(err)
		}
		if condition(s) {
			return s
		}
	}
	t.Fatalf("the stream ended while waiting for %s: %v\nthe last state: %+v", what, lines.Err(), s)
	return s
}
