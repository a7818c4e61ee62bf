package kv

import (
	"errors"
	"reflect"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/raft/protocol"
)

func callBatch(calls *Calls, writes ...api.Write) ([]api.Reply, error) {
	var args api.BatchArgs
	for _, w := range writes {
		args.Writes = api.AppendWrite(args.Writes, w.Method, &w.Args)
	}
	var reply api.BatchReply
	if err := calls.Batch(&args, &reply); err != nil {
		return nil, err
	}
	return api.ParseReplies(reply.Replies, len(writes))
}

func TestBatch_DoesTheSameAsSingleCalls(outer *testing.T) {
	write := rapid.Custom(func(t *rapid.T) api.Write {
		return api.Write{Method: rapid.SampledFrom([]api.WriteMethod{api.Put, api.CompareAndSet, api.Append, api.Delete}).Draw(t, "method"), Args: api.Args{
			Key: []byte(rapid.SampledFrom([]string{"a", "b", ""}).Draw(t, "key")), Value: make([]byte, rapid.IntRange(0, 9).Draw(t, "value")),
			Revision: rapid.Uint64Range(0, 5).Draw(t, "revision"), Session: rapid.Uint64Range(0, 2).Draw(t, "session"), Sequence: rapid.Uint64Range(0, 2).Draw(t, "sequence"),
		}}
	})
	rapid.Check(outer, func(t *rapid.T) {
		options := Options{MaxKeyBytes: 16 << 10, MaxValueBytes: 8}
		single, batched := newNode(outer, options).Calls(), newNode(outer, options).Calls()
		if err := errors.Join(single.CreateSession(&api.Args{}, new(api.Reply)), batched.CreateSession(&api.Args{}, new(api.Reply))); err != nil {
			t.Fatal(err)
		}
		writes := rapid.SliceOfN(write, 1, 16).Draw(t, "writes")
		want := make([]api.Reply, len(writes))
		for i, w := range writes {
			if err := single.write(w.Method, &w.Args, &want[i]); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := callBatch(batched, writes...); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got  %+v, %v\nwant %+v", got, err, want)
		}
	})
}

func TestBatch_TellsItsLimitsAndKeepsThem(t *testing.T) {
	n := newNode(t, Options{MaxKeyBytes: 1 << 10, MaxValueBytes: 1 << 10})
	var limits api.BatchReply
	if err := n.Calls().Batch(&api.BatchArgs{}, &limits); err != nil || limits.MaxWrites != 2 || limits.MaxBytes != 2<<10 ||
		limits.MaxKeyBytes != 1<<10 || limits.MaxValueBytes != 1<<10 {
		t.Fatalf("%+v, %v", limits, err)
	}
	w := api.Write{Method: api.Put, Args: api.Args{Key: []byte("k")}}
	if _, err := callBatch(n.Calls(), w, w, w); !errors.Is(err, api.ErrBadBatch) {
		t.Errorf("three writes: %v", err)
	}
	w.Value = make([]byte, 1<<10)
	if _, err := callBatch(n.Calls(), w, w); !errors.Is(err, api.ErrBadBatch) {
		t.Errorf("more than 2 KiB: %v", err)
	}
	if _, written, _ := n.machine.Get("k"); written {
		t.Error("a refused batch has written")
	}
}

func TestBatch_WaitsOnceForALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, Options{})
		n.replica.change(func() { n.replica.state.Role, n.replica.state.Leader = protocol.Candidate, "" })
		n.LeadershipChanged(3, false)
		began, w := time.Now(), api.Write{Method: api.Put, Args: api.Args{Key: []byte("k")}}
		replies, err := callBatch(n.Calls(), w, w)
		if err != nil || replies[0].Error != "no_leader" || replies[1].Error != "no_leader" || time.Since(began) != leaderWait {
			t.Errorf("%+v, %v after %v", replies, err, time.Since(began))
		}
	})
}
