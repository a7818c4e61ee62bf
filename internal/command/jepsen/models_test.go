package jepsen

import (
	"strings"
	"testing"
)

func TestJudge_FurtherModels(t *testing.T) {
	const (
		two   = "0 do enqueue 1; 0 do enqueue 2; "
		stale = "0 do add 1; 1 do read []; 1 do read [1]"
		fork  = "2 do read [[:r 0 1] [:r 1 nil]]; 3 do read [[:r 1 1] [:r 0 nil]]"
		lost  = `0 do append "a b" :key 1; 1 invoke append "c" :key 1; 0 do append "d" :key 1; `
	)
	total, queue, kv := Options{Model: "total-queue"}, Options{Model: "queue"}, Options{Model: "kv"}
	for _, e := range []struct {
		Options
		history, want string
	}{
		{total, two + "1 do dequeue 2; 1 do drain [1 2]", "pass: all 2 acknowledged messages were delivered, with 1 duplicate"},
		{total, two + "1 do drain [2]", "fail: 1 was never delivered"},
		{total, two + "1 do dequeue 2; 1 invoke dequeue nil; 1 fail dequeue nil :error :empty", "fail: 1 was never"},
		{total, two + "1 do dequeue 2", "unknown: 1 acknowledged message may still be"},
		{total, two + "1 do drain [1 2]; 0 do enqueue 3", "unknown"},
		{total, two + "2 invoke dequeue nil; 1 do drain [2]", "1 more may have gone"},
		{total, two + "0 do enqueue 3; 2 invoke dequeue nil; 1 do drain [2]", "can have taken only 1"},
		{total, two + "2 invoke drain nil; 1 do drain []", "unknown"},
		{total, two + "1 do drain [1 2 3]", "fail: the queue delivered 3"},
		{total, "0 do enqueue 1; 0 do enqueue 1; 1 do drain [1]", "fail"},
		{total, "2 invoke enqueue 1; 0 do enqueue 1; 1 do drain [1]", "pass"},
		{total, "0 do enqueue [:a 1]; 0 do enqueue [:b 2]; 0 invoke drain [:a nil]; 0 ok drain [:a [1 2]]", "fail: key :a"},
		{queue, two + "1 do dequeue 2; 1 do dequeue nil", "pass"},
		{queue, two + "1 do dequeue 2; 1 do dequeue 2", "fail: the queue delivered 2 more often"},
		{queue, two + "1 do dequeue 2; 0 do enqueue 2; 1 do dequeue 2", "pass"},
		{queue, "1 do dequeue 1; 0 do enqueue 1", "fail"},
		{queue, "0 invoke enqueue 1; 0 fail enqueue 1; 1 do dequeue 1", "fail"},
		{queue, "0 do enqueue 1", "unknown"},

		{Options{Model: "unique-ids"}, "0 do generate [1 1]; 1 do generate [1 2]; 2 invoke generate nil", "pass: 2 ids"},
		{Options{Model: "unique-ids"}, "0 do generate :a; 1 do generate :a", "fail: the id :a"},
		{Options{Model: "unique-ids"}, "0 do generate nil", "is the id"},

		{kv, lost + `2 do get "a bcd" :key 1; 2 do get "" :key 2`, "pass"},
		{kv, lost + `2 do get "a bdc" :key 1`, "pass"},
		{kv, lost + `2 do get "ca bd" :key 1`, "fail"},
		{kv, lost + `2 do get "a bdx" :key 1`, "fail"},
		{kv, `0 do append "a"; 0 do append "aa"; 0 do get "aaa"`, "pass"},
		{kv, `0 do get nil; 0 do put "x"; 0 do append 1; 1 do get "x1"; 0 do delete nil; 0 do cas ["" "y"]; 1 do get "y"`, "pass"},
		{kv, `0 do put "x"; 0 do append "y"; 1 do get "x"`, "fail"},
		{kv, `0 do append 1; 0 do append 23; 1 do get [1 23]`, "pass"},
		{kv, `0 do append 1; 0 do append 23; 1 do get [12 3]`, "fail"},
		{kv, `0 do append "a"`, "unknown"},
		{Options{Model: "kv", Initial: "x"}, `0 do append "y"; 1 do get "xy"`, "pass"},
		{Options{Model: "cas-register"}, "0 do put 1", "try --model kv"},

		{Options{Model: "set-full"}, stale, "pass"},
		{Options{Model: "set-full", Linearizable: true}, stale, "fail: a read lacks 1"},
		{Options{Model: "set-full", ConsistencyModels: []string{"linearizable"}}, stale, "fail"},
		{Options{Model: "set-full", Linearizable: true}, "0 invoke add 1; 1 do read []; 0 ok add 1; 1 do read [1]", "pass"},
		{Options{Model: "counter", Linearizable: true}, "0 do read 0", "--linearizable is for"},
		{Options{Model: "cas-register", ConsistencyModels: []string{"sequential"}}, "0 do read nil", "not for cas-register"},

		{Options{Model: "long-fork"}, "0 do write [[:w 0 1]]; 1 do write [[:w 1 1]]; " + fork, "fail"},
		{Options{Model: "long-fork", GroupSize: 2}, fork, "fail"},
		{Options{Model: "long-fork", GroupSize: 3}, fork, "--group-size is 3"},
		{Options{Model: "long-fork"}, "0 do write [[:w 0 1]]; 2 do read [[:r 0 1] [:r 1 1]]; 2 do read [[:r 0 1] [:r 1 nil]]", "pass"},
		{Options{Model: "comments"}, "0 do write 1; 0 do write 2; 1 do read [1]; 1 do read [1 2]", "pass"},
		{Options{Model: "comments"}, "0 do write 1; 0 do write 2; 1 do read [2]", "fail: a read lacks 1"},
		{Options{Model: "sequential"}, `0 do write 1; 1 do read [1 [nil "1_0"]]`, "pass"},
		{Options{Model: "sequential"}, `0 do write 1; 1 do read [1 ["1_1" nil]]`, "fail"},
	} {
		if got := outcome(t, strings.NewReader(file(e.history)), e.Options); !strings.Contains(got, e.want) {
			t.Errorf("%s: %s\ngot %s, want %s", e.Model, e.history, got, e.want)
		}
	}
}
