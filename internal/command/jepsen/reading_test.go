package jepsen

import (
	"strings"
	"testing"
)

// TestJudge_MisreadsNothing has files that are easy to misread. Fields follow the value.
func TestJudge_MisreadsNothing(t *testing.T) {
	yes, no := true, false
	register, set := Options{Model: "cas-register"}, Options{Model: "set"}
	const (
		joined = "1 invoke read nil :time 50; 1 ok read nil :time 60; 0 invoke write 1 :time 10; 0 ok write 1 :time 20"
		pairs  = "0 do write [1 2]; 0 do write [3 4]; 0 invoke read nil; 0 ok read [1 2]"
		sets   = "0 do add [7 1]; 0 do add [8 2]; 1 invoke read [7 nil]; 1 ok read [7 #{1}]"
	)
	for _, e := range []struct {
		Options
		history, want string
	}{
		{set, sets + "; 1 invoke read nil; 1 ok read [8 [2]]", "pass: key 7"},
		{set, sets + "; 1 invoke read [8 nil]; 1 ok read [8 []]", "fail: key 8: the final read lacks 2"},
		{set, "0 do add [7 1]; 0 invoke read [7 nil]; 0 ok read [1]", "the read in line 4 does not return [key set]"},
		{set, sets, "unknown: key 8"},
		{set, sets + "; 1 do add 3", "is not [key value]"},
		{set, "0 do add [7 1]; 0 do add [8 2]; 1 invoke read nil; 1 ok read [[7 1] [8 2]]", "pass: the final read has all 2"},
		{set, "0 do add 1 :key :a; 0 do add 2 :key :b; 1 do read [1] :key :a; 1 do read [2] :key :b", "pass"},
		{Options{Model: "counter"}, "0 do add [:a 1]; 0 do add [:b 2]; 0 do read [:a 1]", "the others have nothing to judge"},
		{Options{Model: "counter"}, "0 do add 1 :key :a; 0 do add 2 :key :b; 0 do read 3 :key :a", "fail: key :a"},
		{Options{Model: "counter", Initial: "10"}, "0 do add 1; 0 do read 11", "pass"},
		{Options{Model: "bank"}, "0 do read [1 {0 5}]; 0 do read [2 {0 7}]; 0 do read [1 {0 5}]; 0 do read [2 {0 7}]", "pass"},
		{Options{Model: "bank"}, "0 do read {0 130, 1 -30}", "fail"},
		{Options{Model: "bank"}, "0 do read {}; 0 do read {}", "unknown"},
		{Options{Model: "mutex"}, "0 do acquire :a; 1 do acquire :b", "add --independent"},
		{Options{Model: "mutex"}, "0 invoke acquire nil; 0 ok acquire false", "the type fail"},

		{register, "0 do write 1 :key :a; 0 do write 2 :key :b; 1 do read 1 :key :a", "pass: 3 operations on 2 keys"},
		{register, "0 do write 1 :key :a; 0 do read 1 :key :a; 1 do read 1 :key :b", "fail"},
		{Options{Model: "cas-register", Independent: &yes}, "0 do write 1 :key :a; 1 do read 1 :key :b", "fail"},
		{register, "0 do write 1 :key :a; 1 do read 1 :key :b", "pass"},
		{register, "0 do write 1 :key :a; 0 do write 2 :key :b; 1 do read 1 :key :c", "fail"},
		{register, "0 invoke write 1 :key :a; 0 info write 1; 2 do write 1 :key :a; 1 do read 1 :key :b", "pass"},
		{register, "0 invoke write 1 :key :a; 0 fail write 1; 0 do write 1 :key :a; 1 do read nil :key :b", "the verdict depends on it"},
		{register, "0 invoke write 1 :key :a; 0 info write 1; 2 do read 1 :key :a; 1 do read 1 :key :b", "fail"},
		{register, "0 do write 1 :key :a; 1 do read nil :key :b", "the verdict depends on it"},
		{register, "0 do write 1 :key :a; 1 do read 1; 0 do write 2 :key :b", "pass"},
		{register, "0 do write 1 :key :a; 1 do read 1; 0 do write 2 :key :a", "line 2 has a key, and line 4 has none"},
		{register, "0 invoke read nil :key :a; 0 ok read 1 :key :b; 0 do read 1 :key :a", "invoked one on key :a"},
		{register, "0 do write {:key 1 :value 2}; 0 invoke read {:key 3}; 0 ok read {:key 3 :value nil}", "pass: 2 operations on 2 keys"},
		{register, pairs, "add --independent"},
		{Options{Model: "cas-register", Independent: &yes}, pairs, "pass"},
		{Options{Model: "cas-register", Independent: &no}, pairs, "fail"},
		{Options{Model: "cas-register", Independent: &no}, "0 do write 1 :key :a; 1 do read 1 :key :b", "pass"},

		{register, "0 invoke write nil; 0 ok write 3; 1 do read 3", "pass"},
		{register, "0 invoke write nil; 0 ok write 3; 2 invoke write nil; 1 do read 4", "unknown"},
		{register, "0 invoke write 1; 0 ok write 3; 1 do read 1", "it was invoked with 1"},
		{register, "0 invoke write 1; 0 ok write :ok; 1 do read \"1\"", "pass"},
		{register, "0 invoke cas [nil 1]; 0 ok cas false", "the type fail"},
		{register, "0 do write nil :arg 1; 0 do read nil :result 7", `every value is nil; the fields "arg, result"`},
		{register, "0 do read 0; 0 do cas [0 1]", "fail"},
		{Options{Model: "cas-register", Initial: "0"}, "0 do read 0; 0 do cas [0 1]", "pass"},
		{Options{Model: "cas-register", Initial: "0"}, "0 do read [1 0]; 0 invoke read [2 nil]; 0 ok read [2 nil]", "fail"},
		{Options{Model: "cas-register", Initial: "none"}, `0 do read "none"`, "pass"},
		{Options{Model: "cas-register", Initial: "1 2"}, "0 do read 1", "write one value"},
		{Options{Model: "rw-register"}, "0 do txn [[:w 1 1]]; 1 do txn [[:r 1 0]]; 1 do txn [[:r 1 1]]", "found G-single-realtime"},
		{Options{Model: "rw-register"}, "0 do txn [[:w 1 1]]; 1 do txn [[:r 1 5]]; 1 do txn [[:r 1 6]]", "with --initial-value"},
		{Options{Model: "rw-register", Initial: "none"}, `0 do txn [[:w 1 1]]; 1 do txn [[:r 1 "none"]]`, "found G-single-realtime"},
		{Options{Model: "rw-register", Initial: "nil"}, "0 do txn [[:r 1 7]]", "found garbage-read"},
		{Options{Model: "rw-register", Initial: "0"}, "0 do txn [[:r 1 7]]", "found garbage-read"},
		{Options{Model: "rw-register", Initial: "0"}, "0 do txn [[:r 1 nil]]", "found garbage-read"},
		{Options{Model: "rw-register", Initial: "0"}, "0 do txn [[:r 1 0]]; 0 do txn [[:w 1 0]]", "unknown: T2 wrote 0 to key 1, which is also its first value"},

		{register, joined, "line 4: the time goes back from 60 in line 2 to 20"},
		{Options{Model: "cas-register", Order: "time"}, joined, "fail"},
		{Options{Model: "cas-register", Order: "file"}, joined, "pass"},
		{Options{Model: "cas-register", Order: "time"}, "0 do read nil", "has no time"},
		{register, "1 invoke read nil :time 50; 1 ok read nil; 0 invoke write 1 :time 10; 0 ok write 1", "the time goes back"},
		{register, `1 do read nil :time "2026-01-02T10:00:05Z"; 0 do write 1 :time "2026-01-02T10:00:01Z"`, "the time goes back"},
		{register, "1 do read nil :index 4; 0 do write 1 :index 0", "the index goes back"},
		{register, "0 invoke write 1 :time 20; 1 invoke read nil :time 19; 0 ok write 1 :time 31; 1 ok read 1 :time 30", "pass"},
		{register, "0 invoke write 1 :time 10; 0 ok write 1 :time 20; 1 invoke read nil :time 15; 1 ok read nil :time 25", "pass"},

		{Options{Model: "list-append"}, "0 do txn [[:append :x 1]]; 1 invoke txn [[:r :x]]; 1 fail txn nil; 1 do txn [[:r :x [1]]]", "pass"},
		{Options{Model: "list-append"}, "0 do txn [1 [[:append :x 1]]]; 1 do txn [2 [[:r :x nil]]]; 1 do txn [1 [[:r :x [1]]]]", "pass"},
		{Options{Model: "rw-register"}, "0 invoke txn [[:r :x nil] [:w :x 1]]; 0 ok txn [[:r :x nil]]", "lacks writes"},
	} {
		if got := outcome(t, strings.NewReader(file(e.history)), e.Options); !strings.Contains(got, e.want) {
			t.Errorf("%s: %s\ngot %s, want %s", e.Model, e.history, got, e.want)
		}
	}
}

func TestJudge_FieldsOfOtherPrograms(t *testing.T) {
	for text, want := range map[string]string{
		`{"process": 0, "type": "ok", "f": "write", "val": 1}`:                                                     `the field value; the fields "val" are ignored`,
		`{"process": 0, "type": "ok", "f": "write", "value": 1} {"process": 0, "type": "ok", "f": "read", "r": 1}`: "no completion has the field value",
		`{"process": 0, "type": "ok", "f": "read"}`:                                                                "no completion has the field value",
		`{"process": 0, "type": "ok", "f": "write", "value": 1} {"process": 0, "type": "ok", "f": "read"}`:         "fail",
		`{"client": 0, "type": "ok", "f": "read", "value": 1}`:                                                     "has no process",
		`{"process": 0, "type": "ok", "f": "read", "value": 1, "value": null}`:                                     "the field value twice",
		`[{"Process" : 0, "Type" : ":OK", "F" : "Read", "Value" : null}]`:                                          "pass",
	} {
		if got := outcome(t, strings.NewReader(text), Options{Model: "cas-register"}); !strings.Contains(got, want) {
			t.Errorf("%s\ngot %s, want %s", text, got, want)
		}
	}
}
