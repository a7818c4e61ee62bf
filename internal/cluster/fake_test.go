package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"whitewater/examples"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

const (
	fakeHarness   = "fakeharness"
	nodeProgram   = "raftnode"
	mutantProgram = "raftnode-mutants"
)

// fakeBin returns a folder with links to this test binary under the name of every program.
func fakeBin(t *testing.T) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, name := range []string{nodeProgram, mutantProgram, proxyProgram, fakeHarness} {
		if err := os.Symlink(self, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// fakeNode does what the harness can observe of a node: ready line, listeners, event log, SIGTERM. n1 is the leader from its start.
// The flag --fail=HOW makes it fail.
func fakeNode(args []string) int {
	flags := map[string]string{}
	for _, a := range args {
		name, value, _ := strings.Cut(strings.TrimPrefix(a, "--"), "=")
		flags[name] = value
	}
	if flags["fail"] == "start" {
		fmt.Fprintln(os.Stderr, "fake: told to fail")
		return 3
	}
	if flags["fail"] == "port" {
		fmt.Fprintf(os.Stderr, "fake: %s is in use\n", cmp.Or(flags["taken"], flags["rpc-listen"]))
		return 3
	}
	if flags["fail"] == "mute" {
		select {}
	}
	rpc, err1 := net.Listen("tcp", flags["rpc-listen"])
	http, err2 := net.Listen("tcp", flags["http-listen"])
	if err1 != nil || err2 != nil {
		fmt.Fprintln(os.Stderr, err1, err2)
		return 1
	}
	defer rpc.Close()
	defer http.Close()
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM, syscall.SIGINT)
	log, err := os.OpenFile(flags["event-log"], os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer log.Close()
	write := fakeEvents(log, flags["id"])
	write(observe.Event{Event: observe.EventStart, Term: 1})
	if flags["id"] == "n1" {
		write(observe.Event{Event: observe.EventRole, Term: 2, Role: observe.RoleLeader, OldRole: "follower"})
	}
	if flags["write"] != "" {
		if err := writeFiles(flags["data-dir"]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	fmt.Printf("a human line\nready rpc=%s http=%s\n", rpc.Addr(), http.Addr())
	if flags["fail"] == "later" {
		return 1
	}
	sig := <-terminated
	write(observe.Event{Event: observe.EventStop, Term: 2, Reason: "signal"})
	if flags["fail"] == "stop" && sig == syscall.SIGTERM {
		return 1
	}
	return 0
}

// writeFiles creates two files, but syncs only the first.
func writeFiles(dir string) error {
	err := os.MkdirAll(dir, 0o755)
	synced, openErr := os.Create(filepath.Join(dir, "synced"))
	if err := errors.Join(err, openErr); err != nil {
		return err
	}
	_, err = synced.WriteString("x")
	return errors.Join(err, synced.Sync(), synced.Close(), os.WriteFile(filepath.Join(dir, "written"), []byte("y"), 0o644))
}

// fakeEvents returns a function that writes events as a node does.
func fakeEvents(log *os.File, node string) func(observe.Event) {
	inc, seq := fmt.Sprint(os.Getpid()), uint64(0)
	return func(e observe.Event) {
		seq++
		e.Seq, e.Inc, e.Node, e.Mono = seq, inc, node, record.Monotonic()
		line, err := json.Marshal(e)
		if err == nil {
			_, err = log.Write(append(line, '\n'))
		}
		if err != nil {
			panic(err)
		}
	}
}

func fakeProxy() int {
	api, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 1
	}
	fmt.Printf("ready api=%s\n", api.Addr())
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	<-terminated
	return 0
}

// fakeLinks is a Proxy that only stores what it gets.
type fakeLinks struct {
	upstreams map[Link]string
}

func newFakeLinks() *fakeLinks {
	return &fakeLinks{upstreams: map[Link]string{}}
}

func (f *fakeLinks) CreateLinks(_ context.Context, specs []LinkSpec) (map[Link]string, error) {
	listens := map[Link]string{}
	for i, s := range specs {
		listens[s.Link] = fmt.Sprintf("127.0.0.1:%d", i+1)
		f.upstreams[s.Link] = s.Upstream
	}
	return listens, nil
}

func (f *fakeLinks) SetSource(context.Context, string, int) error { return nil }

// raftnodeSystem returns the system file of raftnode, whose command line the fake nodes understand.
func raftnodeSystem() *system.System {
	text, err := examples.Files.ReadFile("raftnode.yaml")
	if err != nil {
		panic(err)
	}
	s, err := system.Parse("raftnode.yaml", text)
	if err != nil {
		panic(err)
	}
	return s
}

func fakeOptions(dir, bin string, links *fakeLinks) Options {
	return Options{
		System: raftnodeSystem(), Dir: dir, Bin: bin, Nodes: 3, ClusterID: "fake",
		Connect: func(string) Proxy { return links },
	}
}

// startFake starts three fake nodes and waits for their leader.
func startFake(t *testing.T, change func(*Options)) (*Cluster, *fakeLinks) {
	t.Helper()
	links := newFakeLinks()
	opts := fakeOptions(t.TempDir(), fakeBin(t), links)
	if change != nil {
		change(&opts)
	}
	c, err := Start(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := c.Await(t.Context(), "n1 leading", func(s Snapshot) bool { return s.Views["n1"].Role == "leader" }); err != nil {
		t.Fatal(err)
	}
	return c, links
}

// runFakeHarness starts a cluster, prints its processes and ports, and waits for a signal.
func runFakeHarness(dir string) int {
	opts := fakeOptions(dir, filepath.Dir(os.Args[0]), newFakeLinks())
	opts.Disks = true // the nodes are started in two steps then
	c, err := Start(context.Background(), opts)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if err := c.Pause(context.Background(), []string{"n3"}); err != nil { // a stopped process must die too
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	text, err := json.Marshal(c.table())
	if err != nil {
		return 1
	}
	fmt.Println(string(text))
	select {}
}

// table returns the processes and listeners of a cluster.
func (c *Cluster) table() processTable {
	table := processTable{Pids: []int{c.network.process.Pid()}, Ports: []string{strings.TrimPrefix(c.network.url, "http://")}}
	for _, n := range c.nodes {
		table.Pids = append(table.Pids, n.process.Pid())
		for _, address := range n.place.Listen {
			table.Ports = append(table.Ports, address)
		}
	}
	return table
}

type processTable struct {
	Pids  []int
	Ports []string
}
