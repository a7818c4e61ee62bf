package crash

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestOfExit(t *testing.T) {
	const logged = "java.io.IOException: reset\n\tat a.B.c(B.java:1)\n"
	for _, c := range []struct{ name, stderr, stdout, want string }{
		{"go", `{"level":"panic","msg":"x"}` + "\npanic: tocommit(9) is out of range\n\ngoroutine 7 [running]:\ngo.uber.org/zap.(*Logger).Panic(0x1)\n\t/z/logger.go:2 +0x1\n" +
			"panic({0x1, 0x2})\n\t/go/src/runtime/panic.go:7 +0x1\nexample.org/raft.(*log).commitTo(0xc0, {0x9})\n\t/src/log.go:237 +0x1\nmain.main()\n\t/src/main.go:1\n" +
			strings.Repeat("more stacks\n", 500), "", "panic: tocommit(9) is out of range, in raft.(*log).commitTo (log.go:237)"},
		{"go's library", "panic: invalid argument to Intn\n\ngoroutine 7 [running]:\nmath/rand.(*Rand).Intn(0x1, 0x0)\n\t/go/src/math/rand/rand.go:180 +0x1\n" +
			"6.824/raft.timeout()\n\t/src/raft.go:9 +0x1", "", "panic: invalid argument to Intn, in raft.timeout (raft.go:9)"},
		{
			"go, interrupted", "panic: 15:33:37 added a peer\nruntime error: index out of range\n\ngoroutine 7 [running]:\nmain.f()\n\t/src/main.go:9 +0x1", "",
			"panic: runtime error: index out of range, in main.f (main.go:9)",
		},
		{"rust", "thread 'main' panicked at src/main.rs:2:5:\nno leader\nnote: run with", "", "thread 'main' panicked at src/main.rs:2:5: no leader"},
		{"python", "Traceback (most recent call last):\r\n  File \"/a/node.py\", line 3, in load\r\n    f()\r\n  File \"/usr/lib/python3.11/json/x.py\", line 9, in f\r\nKeyError: 'term'\r\nbye", "", "KeyError: 'term', in load (node.py:3)"},
		{"java", "a warning", "Exception in thread \"main\" java.lang.RuntimeException: x\n\tat a.Main.main(Main.java:3)\nCaused by: java.io.EOFException\n" +
			"\tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:3)\n\tat a.Log.read(Log.java:8)\n\t... 1 more", "java.io.EOFException, in a.Log.read(Log.java:8)"},
		{"javascript", "TypeError: x is null\n    at load (/a/n.js:1:2)\n    at node:internal/main:1:1\n\nNode.js v20", "", "TypeError: x is null, in load (/a/n.js:1:2)"},
		{"sanitizer", "==1==ERROR: AddressSanitizer: heap-use-after-free on address 0x6 at pc 0x5 bp 0x7\nREAD of size 1\n    #0 0x1 in __interceptor_memcpy ../x.inc:8\n" +
			"    #1 0x2 in append /src/log.c:12\n==1==ABORTING", "", "ERROR: AddressSanitizer: heap-use-after-free on address 0x6, in append (log.c:12)"},
		{"c++", "terminate called after throwing an instance of 'E'\n  what():  bad", "", "terminate called after throwing an instance of 'E': bad"},
		{"fatal", "", "[1] [FTL] cannot open the store\n[1] [INF] exiting", "[1] [FTL] cannot open the store"},
		{"heading", "*** FATAL CONFIG FILE ERROR ***\n>>> 'save'\nBad directive", "", "*** FATAL CONFIG FILE ERROR *** >>> 'save' Bad directive"},
		{"survived", logged + strings.Repeat("serving\n", 30), "", ""},
		{"only words", "Error: none\nthe panic is over\nnot fatal", "", ""},
	} {
		got, found := OfExit(strings.Split(c.stderr, "\n"), strings.Split(c.stdout, "\n"))
		if got.String() != c.want || found != (c.want != "") {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestTail(t *testing.T) {
	path, old := filepath.Join(t.TempDir(), "log"), strings.Repeat("an earlier process\n", 100_000)
	if err := os.WriteFile(path, []byte(old+"one\ntwo\n\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := Tail(path, int64(len(old))); err != nil || !slices.Equal(got, []string{"one", "two"}) {
		t.Errorf("%q, %v", got, err)
	}
	if got, err := Tail(path, 0); err != nil || got[0] != "an earlier process" || len(strings.Join(got, "\n")) > maxTailBytes {
		t.Errorf("%d lines from %q on, %v", len(got), got[0], err)
	}
}
