package kv

import (
	"bytes"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/raft/protocol"
)

// A refused request for a session returns the reason and no session.
func TestCalls_SessionsFull(t *testing.T) {
	calls := newNode(t, Options{MaxSessions: 1}).Calls()
	var first, second api.Reply
	for _, reply := range []*api.Reply{&first, &second} {
		if err := calls.CreateSession(&api.Args{}, reply); err != nil {
			t.Fatal(err)
		}
	}
	if first.Error != "" || first.Session == 0 {
		t.Errorf("the first session: %+v", first)
	}
	if second.Error != "overloaded" || second.Session != 0 {
		t.Errorf("one session more than allowed: %+v", second)
	}
}

// Without a leader, a call waits for an election before it is refused.
func TestCalls_AwaitLeader(t *testing.T) {
	const soon = leaderWait / 2
	for name, test := range map[string]struct {
		role   protocol.Role // of this node after the election
		leader protocol.NodeID
		after  time.Duration // until the election
		err    string
		took   time.Duration
	}{
		"another node is elected": {protocol.Follower, "n2", soon, "not_leader", soon},
		"this node is elected":    {protocol.Leader, "n1", soon, "", soon},
		"nobody is elected":       {protocol.Leader, "n1", time.Second, "no_leader", leaderWait},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := newNode(t, Options{})
				follow := func(role protocol.Role, leader protocol.NodeID) {
					n.replica.change(func() {
						n.replica.state.Role, n.replica.state.Leader, n.replica.state.LeaderURL = role, leader, "http://leader.test"
					})
					n.LeadershipChanged(3, role == protocol.Leader)
				}
				follow(protocol.Candidate, "")
				time.AfterFunc(test.after, func() { follow(test.role, test.leader) })
				began := time.Now()
				var reply api.Reply
				if err := n.Calls().Put(&api.Args{Key: []byte("k")}, &reply); err != nil || reply.Error != test.err {
					t.Errorf("%+v, %v, want %q", reply, err, test.err)
				}
				if took := time.Since(began); took != test.took {
					t.Errorf("it took %v, want %v", took, test.took)
				}
			})
		})
	}
}

// FuzzCalls makes a call for every five bytes of its input. Afterwards, the store and a restored snapshot must contain exactly the
// acknowledged writes.
func FuzzCalls(f *testing.F) {
	f.Add([]byte{0, 0, 0, 0, 0, 2, 1, 0, 1, 1, 3, 1, 0, 1, 2, 3, 1, 0, 1, 2, 4, 2, 0, 0, 0, 5, 1, 3, 0, 0, 1, 0, 0, 1, 0})
	f.Fuzz(func(t *testing.T, input []byte) {
		n := newNode(t, Options{MaxKeyBytes: 3, MaxValueBytes: 8, MaxSessions: 2})
		calls, want := n.Calls(), map[string]string{}
		methods := []struct {
			call   func(*api.Args, *api.Reply) error
			effect func(key, value string)
		}{
			{calls.CreateSession, func(_, _ string) {}},
			{calls.DeleteSession, func(_, _ string) {}},
			{calls.Put, func(key, value string) { want[key] = value }},
			{calls.Append, func(key, value string) { want[key] += value }},
			{calls.CompareAndSet, func(key, value string) { want[key] = value }},
			{calls.Delete, func(key, _ string) { delete(want, key) }},
		}
		for b := range slices.Chunk(input[:min(len(input)/5, 32)*5], 5) {
			method := methods[int(b[0])%len(methods)]
			args := api.Args{
				Key: bytes.Repeat([]byte("k"), int(b[1]%5)), Value: bytes.Repeat(b[1:2], int(b[1]/5%10)),
				Revision: uint64(b[2] % 16), Session: uint64(b[3] % 4), Sequence: uint64(int8(b[4]) % 4), // also the highest sequences
			}
			var reply api.Reply
			if err := method.call(&args, &reply); err != nil {
				t.Fatalf("%+v: %v", args, err)
			}
			if reply.Error == "" && !reply.Replayed {
				method.effect(string(args.Key), string(args.Value))
			}
		}
		items, _, at := n.machine.List("", "", 10)
		got := map[string]string{}
		for _, item := range items {
			got[item.Key] = string(item.Value)
		}
		if !maps.Equal(got, want) {
			t.Fatalf("the keys are %q, want %q", got, want)
		}
		restored := NewMachine()
		if err := restored.Restore(t.Context(), at, bytes.NewReader(snapshot(t, n.machine))); err != nil || dump(restored) != dump(n.machine) {
			t.Fatalf("%s\nwas restored as\n%s\n%v", dump(n.machine), dump(restored), err)
		}
	})
}
