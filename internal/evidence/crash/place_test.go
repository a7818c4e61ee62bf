package crash

import (
	"slices"
	"strings"
	"testing"
)

func TestPlace(t *testing.T) {
	const stack = "panic: x\n\ngoroutine 7 [running]:\n"
	for output, want := range map[string]string{
		stack + "main.(*log).checkpoint(0x1)\n\t/src/log.go:9 +0x1":                                              "log.go:9",
		stack + "main.must(...)\n\t/src/log.go:9":                                                                "",
		stack + "a/capnslog.(*PackageLogger).Panicf(0x1)\n\t/src/l.go:9 +0x1":                                    "",
		"Traceback (most recent call last):\n  File \"/a/node.py\", line 3, in load\nKeyError: 'a'":              "node.py:3",
		"Exception in thread \"main\" java.lang.Error: x\n\tat a.Log.read(Log.java:8)":                           "Log.java:8",
		"TypeError: x\n    at load (/run/7/app/n.js:1:2)":                                                        "app/n.js:1",
		"thread 'main' (7) panicked at src/wal.rs:41:18:\nno leader at 10.0.0.1:80":                              "src/wal.rs:41",
		"thread 'main' panicked at 'no leader', src/wal.rs:41:18":                                                "src/wal.rs:41",
		"thread 'main' panicked at /rustc/abc/library/core/src/time.rs:9:1:\noverflow":                           "",
		"store: log.c:7: append: Assertion `n > 0' failed.":                                                      "log.c:7",
		"Assertion failed: n > 0 (log.c: append: 7)":                                                             "log.c:7",
		"log.c:3:5: runtime error: signed integer overflow":                                                      "log.c:3",
		"==1==ERROR: AddressSanitizer: SEGV\n    #0 0x2 in append /src/log.c:12":                                 "log.c:12",
		"7:M 10:00:00.1 # ==> db.c:12 'a != NULL' is not true\n7:M # crashed by signal: 11":                      "db.c:12",
		"7:M # Guru Meditation: bad type #t_set.c:10\n7:M # crashed by signal: 11":                               "t_set.c:10",
		`TRAP: failed Assert("a"), File: "xlog.c", Line: 12, PID: 7`:                                             "xlog.c:12",
		"F0102 10:00:00.5  77 db.cc:12] Check failed: a":                                                         "db.cc:12",
		"FATAL: cannot reach example.org:80":                                                                     "",
		"7:M # crashed by signal: 11\nEIP:\n/lib/libc.so.6(memcpy+0x1)[0x7f]\nredis-server *:1(call+0xdb)[0x55]": "call+0xdb",
	} {
		c, found := OfExit(strings.Split(output, "\n"))
		if got := Place(c.Text, c.Frame); got != want || !found {
			t.Errorf("%s\nis at %q, want %q", output, got, want)
		}
	}
}

func TestOfExit_FirstReason(t *testing.T) {
	const a, b, signal = "thread 'a' panicked at 'gap', a.rs:1:1", "thread 'b' panicked at 'PoisonError', b.rs:1:1", "crashed by signal: 11"
	for output, want := range map[string]string{
		"Guru Meditation: bad #a.c:1\n" + strings.Repeat("report\n", 300) + signal: "Guru Meditation: bad #a.c:1; then: " + signal,
		a + "\nnote: run with\n" + b:                       a + "; then: " + b,
		a + strings.Repeat("\n   1: frame", 60) + "\n" + b: a + "; then: " + b,
		a + strings.Repeat("\nserving", 60) + "\n" + b:     b,
		"FATAL: no space\n" + signal:                       "FATAL: no space; then: " + signal,
		"FATAL: no such user\n" + b:                        b,
	} {
		if got, _ := OfExit(strings.Split(output, "\n")); got.String() != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestAlarms_HaveTheirFrame(t *testing.T) {
	const output = "WARNING: DATA RACE\nWrite at 0x1 by goroutine 7:\n  runtime.mapassign()\n      /go/map.go:1 +0x1\n  main.put()\n      /src/a.go:3 +0x1\n" +
		"http: panic serving 127.0.0.1:1: x\ngoroutine 7 [running]:\nnet/http.(*conn).serve.func1()\n\t/go/server.go:1 +0x1\nmain.get()\n\t/src/a.go:4 +0x1\n" +
		"WARNING: ThreadSanitizer: data race (pid=7)\n    #0 put /src/a.c:5 (a.out+0x1)\npanic: x"
	var got []string
	err := Alarms(strings.NewReader(output), nil, nil, func(a Alarm) { got = append(got, a.Frame) })
	if want := []string{"main.put (a.go:3)", "main.get (a.go:4)", "put (a.c:5)", ""}; err != nil || !slices.Equal(got, want) {
		t.Errorf("%q, %v", got, err)
	}
}
