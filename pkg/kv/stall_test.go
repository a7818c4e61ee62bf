package kv

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// watchedLeader is a leader under WatchCommits. It needs the clock of package synctest.
type watchedLeader struct {
	*node
	logged strings.Builder
}

// newWatchedLeader returns a leader whose peers have its 10 committed entries. It commits only what the test says.
func newWatchedLeader(t *testing.T) *watchedLeader {
	l := &watchedLeader{}
	l.node = threeNodes(t, Options{RequestTimeout: 5 * time.Second, Logger: slog.New(slog.NewTextHandler(&l.logged, nil))})
	l.replica.change(func() { l.replica.held = true })
	go l.WatchCommits(t.Context().Done())
	l.keep(time.Second, func(st *raft.Status) {
		st.CommitIndex = 10
		storeUpTo(st, 10, 10, 10)
	})
	return l
}

// keep changes the status, and lets time pass.
func (l *watchedLeader) keep(d time.Duration, change func(*raft.Status)) {
	l.replica.change(func() { change(&l.replica.state) })
	time.Sleep(d)
	synctest.Wait()
}

// storeUpTo sets the last stored entry of each node.
func storeUpTo(st *raft.Status, n1, n2, n3 protocol.Index) {
	st.LastIndex = n1
	st.DurableIndex = n1
	st.Peers = map[protocol.NodeID]protocol.PeerStatus{"n2": {MatchIndex: n2}, "n3": {MatchIndex: n3}}
}

func (l *watchedLeader) wantLogged(t *testing.T, text string, times int) {
	t.Helper()
	if got := strings.Count(l.logged.String(), text); got != times {
		t.Errorf("the log has %q %d times, want %d:\n%s", text, got, times, &l.logged)
	}
}

func TestStall_IsReportedUntilItEnds(t *testing.T) {
	for lastLine, end := range map[string]func(*raft.Status){
		"commits again":       func(st *raft.Status) { st.CommitIndex++ },
		"lost the leadership": func(st *raft.Status) { st.Role = protocol.Follower },
	} {
		t.Run(lastLine, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newWatchedLeader(t)
				l.keep(5*time.Second, func(st *raft.Status) { storeUpTo(st, 11, 10, 10) })
				want(t, l.do("GET", "/readyz/commit", ""), 200, "[+]commit ok")

				l.keep(3*time.Second, func(st *raft.Status) { storeUpTo(st, 12, 10, 10) })
				const problem = "The leader n1 has committed nothing for 8s, so writes fail. Its entries are not confirmed by n2, n3: check their disks"
				want(t, l.do("GET", "/readyz?exclude=read", ""), 503, "[-]commit "+problem)
				want(t, l.do("GET", "/v1/nodes", ""), 200, `"problems":["`+problem)
				want(t, l.do("GET", "/livez", ""), 200, "")
				_, html := l.answer("GET", "http://127.0.0.1:8101/", browser)
				for _, part := range []string{`class="verdict bad"`, "<h2>Leader n1 commits nothing", problem} {
					if !strings.Contains(html, part) {
						t.Errorf("the page lacks %s:\n%s", part, html)
					}
				}
				l.wantLogged(t, `commits nothing, so writes fail" for=5s lacking_entries="[n2 n3]" advice="check`, 1)

				l.keep(0, end)
				want(t, l.do("GET", "/readyz/commit", ""), 200, "[+]commit ok")
				l.keep(2*time.Second, func(*raft.Status) {})
				l.wantLogged(t, lastLine, 1)

				l.keep(time.Minute, func(st *raft.Status) { st.Role = protocol.Leader })
				l.wantLogged(t, "WARN", 2)
			})
		})
	}
}

func TestStall_AccusesNoWorkingCluster(t *testing.T) {
	for name, step := range map[string]func(*raft.Status){
		"idle": func(*raft.Status) {},
		"a backlog that grows while it commits": func(st *raft.Status) {
			st.CommitIndex++
			storeUpTo(st, st.LastIndex+100, st.CommitIndex, st.CommitIndex)
		},
		"one follower lags": func(st *raft.Status) {
			st.CommitIndex++
			storeUpTo(st, st.CommitIndex+1, st.CommitIndex, 0)
		},
		"idle, and one follower lags": func(st *raft.Status) { storeUpTo(st, 10, 10, 0) },
		"a slow write after each pause": func(st *raft.Status) {
			if st.LastIndex == st.CommitIndex {
				st.LastIndex++
			} else {
				st.CommitIndex++
			}
		},
		"a follower with uncommitted entries": func(st *raft.Status) {
			st.Role = protocol.Follower
			st.LastIndex = 20
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newWatchedLeader(t)
				for range 10 {
					l.keep(4*time.Second, step)
					want(t, l.do("GET", "/readyz/commit", ""), 200, "[+]commit ok")
				}
				l.wantLogged(t, "msg=", 0)
			})
		})
	}
}

func TestStall_NamesTheVotersThatLackEntries(t *testing.T) {
	for named, change := range map[string]func(*raft.Status){
		"by n3, n4: check their disks": func(st *raft.Status) {
			st.Configuration = protocol.Bootstrap([]protocol.NodeID{"n1", "n2", "n3", "n4", "n5"})
			st.Configuration.Members[4].Suffrage = protocol.Learner
			storeUpTo(st, 12, 12, 11)
		},
		"by n1: check the disk of n1.": func(st *raft.Status) {
			st.Configuration = protocol.Bootstrap([]protocol.NodeID{"n1"})
			st.LastIndex++
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			l := newWatchedLeader(t)
			l.keep(time.Minute, change)
			l.keep(0, func(st *raft.Status) { st.LastIndex++ }) // no node can have this entry yet
			want(t, l.do("GET", "/readyz/commit", ""), 503, named)
		})
	}
}
