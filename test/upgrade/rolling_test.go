package upgrade

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// upgrade is a cluster under writes, and the two programs that its nodes can run.
type upgrade struct {
	release
	old, today string
	nodes      []*node
	load       *load
}

// TestRolling changes the program of one node after another while clients write. Afterwards every node must have each
// acknowledged write exactly once, and nothing else.
func TestRolling(t *testing.T) {
	if !*runReleases {
		t.Skip("builds the releases: make upgrade-test")
	}
	today := raftnode(t)
	tested := releases()
	if *onlyNewest {
		tested = []release{newest()}
	} else if *onlyOlder {
		tested = tested[:len(tested)-1]
	}
	for _, r := range tested {
		old := filepath.Join(build(t, r.commit, "./cmd/raftnode"), "bin/raftnode")
		for name, steps := range map[string]func(*upgrade, *testing.T){
			"leader last":  (*upgrade).leaderLast,
			"leader first": (*upgrade).leaderFirst,
			"and back":     (*upgrade).andBack,
		} {
			t.Run(r.commit+"/"+name, func(t *testing.T) {
				t.Parallel()
				u := &upgrade{release: r, old: old, today: today}
				steps(u, t)
				u.load.verify(t)
			})
		}
	}
}

// begin starts the release, with n1 as the leader. Its nodes take a snapshot every snapshotEntries entries.
func (u *upgrade) begin(t *testing.T, snapshotEntries int) (n1, n2, n3 *node) {
	u.nodes = newCluster(t, "--snapshot-entries", strconv.Itoa(snapshotEntries), "--snapshot-keep", "20")
	for _, n := range u.nodes {
		n.start(t, u.old)
	}
	u.load = startLoad(t, u.nodes)
	u.load.awaitWrites(t, 250)
	u.nodes[0].lead(t)
	return u.nodes[0], u.nodes[1], u.nodes[2]
}

// leaderLast follows docs/project/upgrading.md. The first follower stays away until it needs a snapshot of the release.
func (u *upgrade) leaderLast(t *testing.T) {
	n1, n2, n3 := u.begin(t, 100)
	u.leaveBehind(t, n2)
	u.resume(t, n2, u.today)
	n1.lead(t)
	u.replace(t, n3, syscall.SIGKILL, u.today)
	u.replace(t, n1, syscall.SIGTERM, u.today)
}

// leaderFirst lets a node of the release vote for today's program, follow it, and receive its snapshot.
func (u *upgrade) leaderFirst(t *testing.T) {
	n1, n2, n3 := u.begin(t, 100)
	u.replace(t, n1, syscall.SIGKILL, u.today)
	n1.lead(t)
	u.load.awaitWrites(t, 100)
	u.replace(t, n2, syscall.SIGTERM, u.today)
	u.leaveBehind(t, n3)
	if u.refusal == "" {
		u.resume(t, n3, u.old)
	} else {
		n3.start(t, u.old)
		if n3.wait(t); !strings.Contains(n3.output(t), u.refusal) {
			t.Fatalf("%s exited without %q", n3.id, u.refusal)
		}
	}
	u.replace(t, n3, syscall.SIGTERM, u.today)
}

// andBack upgrades all nodes, and returns to the release.
func (u *upgrade) andBack(t *testing.T) {
	snapshotEntries := 100
	if u.refusal != "" {
		snapshotEntries = 1 << 30 // a snapshot of today would close the way back
	}
	n1, n2, n3 := u.begin(t, snapshotEntries)
	for _, n := range u.nodes {
		n.snapshot(t)
	}
	for _, program := range []string{u.today, u.old} {
		for _, n := range []*node{n3, n2, n1} {
			u.replace(t, n, syscall.SIGTERM, program)
		}
	}
}

func (u *upgrade) replace(t *testing.T, n *node, signal syscall.Signal, program string) {
	t.Helper()
	n.stop(t, signal)
	u.resume(t, n, program)
}

// resume starts a stopped node, and returns when it has caught up and the cluster has taken more writes.
func (u *upgrade) resume(t *testing.T, n *node, program string) {
	t.Helper()
	n.start(t, program)
	n.awaitReady(t)
	u.load.awaitWrites(t, 120)
}

// leaveBehind stops a node, and returns when it can catch up only by a snapshot.
func (u *upgrade) leaveBehind(t *testing.T, stopped *node) {
	t.Helper()
	stopped.stop(t, syscall.SIGTERM)
	u.load.awaitWrites(t, 2*writers) // the stopped node has none of the entries that follow
	for _, n := range u.nodes {
		if n == stopped {
			continue
		}
		n.awaitReady(t)
		n.awaitCompacted(t, n.status(t).Last+1)
	}
}

const writers = 4

// load is a few clients that each write in one session, from the first node's start to the last one's upgrade.
type load struct {
	nodes []*node
	count atomic.Int64 // acknowledged writes
	stop  func()       // returns when each client's last write is acknowledged

	mu   sync.Mutex // guards want
	want map[string]item
}

func startLoad(t *testing.T, nodes []*node) *load {
	l := &load{nodes: nodes, want: map[string]item{}}
	var clients sync.WaitGroup
	var stopped atomic.Bool
	l.stop = func() { stopped.Store(true); clients.Wait() }
	t.Cleanup(l.stop)
	for range writers {
		session := nodes[0].newSession(t)
		clients.Go(func() {
			for sequence, tick := 1, time.Tick(10*time.Millisecond); !stopped.Load(); sequence++ {
				<-tick
				if err := l.write(t, session, sequence); err != nil {
					t.Errorf("session %s, write %d: %v", session, sequence, err)
					return
				}
			}
		})
	}
	return l
}

// write appends to a key, so that a write that is lost or applied twice shows in the value. It tries the nodes in turn until one
// acknowledges the write.
func (l *load) write(t *testing.T, session string, sequence int) error {
	key, text := fmt.Sprintf("%s-%d", session, sequence/10), fmt.Sprintf("%-200d", sequence) // the state grows beyond one block
	deadline := time.Now().Add(patience)
	for try, tick := sequence, time.Tick(20*time.Millisecond); t.Context().Err() == nil; try++ {
		got, err := l.nodes[try%len(l.nodes)].request("POST", "/v1/kv/"+key+"?op=append", text, "Session-Id", session, "Session-Seq", strconv.Itoa(sequence))
		switch {
		case err == nil && got.status == http.StatusOK:
			var result struct{ Revision protocol.Index }
			l.mu.Lock()
			defer l.mu.Unlock()
			err = json.Unmarshal([]byte(got.body), &result)
			l.want[key] = item{l.want[key].value + text, result.Revision}
			l.count.Add(1)
			return err
		case got.status == http.StatusGone, time.Now().After(deadline):
			return fmt.Errorf("status %d, %s, %v", got.status, got.body, err)
		}
		<-tick
	}
	return nil // the test has failed already
}

func (l *load) awaitWrites(t *testing.T, more int64) {
	t.Helper()
	want := l.count.Load() + more
	await(t, "writes", func() error {
		if got := l.count.Load(); got < want {
			return fmt.Errorf("%d of %d are acknowledged", got, want)
		}
		return nil
	})
}

func (l *load) verify(t *testing.T) {
	l.stop()
	for _, n := range l.nodes {
		got := n.items(t)
		if maps.Equal(got, l.want) {
			continue
		}
		t.Errorf("%s differs: it has %d keys, want %d", n.id, len(got), len(l.want))
		for key, want := range l.want {
			if got[key] != want {
				t.Fatalf("key %s has %v at revision %d, want %v at %d", key, strings.Fields(got[key].value), got[key].revision, strings.Fields(want.value), want.revision)
			}
		}
	}
	t.Logf("%d acknowledged writes, compared on %d nodes", l.count.Load(), len(l.nodes))
}
