package phrase

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"
)

// examples returns lines with their kinds.
func examples() [][2]string {
	return [][2]string{
		{"n2 exited by itself: exit status 2: panic: index out of range [5] with length 3", "* exited by itself: exit status *: panic: index out of range [*] with length *"},
		{"panic: index out of range [-1]\n\ngoroutine 1", "panic: index out of range [*]"},
		{`time=2026-12-26T05:57:56.752Z level=INFO msg=members configuration="n1, n2, n3" index=2`, `time=* level=INFO msg=members configuration="*" index=*`},
		{"raft2026/12/25 23:13:28 INFO: 229c4c527a293f6c received MsgVoteResp at term 2\r", "* INFO: * received MsgVoteResp at term *"},
		{`{"ts":"2026-12-26T06:00:00Z","caller":"raft/node.go:7","msg":"8e9e became leader","term":2,"key":"lock-a1"}`, `{"ts":"*","caller":"*","msg":"* became leader","term":*,"key":"*"}`},
		{"[812] 2026/12/26 06:00:00.1 [INF] RAFT [yrzKKRBu - S-R3F-qZxwTbkH] Stepping down", "[*] * [INF] RAFT [* - S-*] Stepping down"},
		{"7:M 26 Dec 2026 06:00:00.1 # took 12µs, 1.5 ms and 3 MB", "*:M * # took * and *"},
		{"open /tmp/runs/kill/data: no such file, see http://localhost/help.", "open *: no such file, see http:*."},
		{"node 550e8400-abcd-41d4-face-446655440000 at [::1]:80 has deadbeef", "node * at [::*]:* has *"},
		{"645 [NIOWorkerThread-1] INFO org.apache.zookeeper.NIOServerCnxnFactory - n.state:LOOKING", "* [NIOWorkerThread-*] INFO org.apache.zookeeper.NIOServerCnxnFactory - n.state:LOOKING"},
		{"\x1b[31mERROR\x1b[0m took    7   rounds\tfür \xff", "*ERROR* took * rounds\tfür *"},
		{"a" + strings.Repeat("ü", 200), "a" + strings.Repeat("ü", 79)},
		{"", ""},
	}
}

func TestKind(t *testing.T) {
	for _, e := range examples() {
		if got := Kind(e[0]); got != e[1] {
			t.Errorf("Kind(%q)\n got %q\nwant %q", e[0], got, e[1])
		}
	}
}

func TestKind_RandomIDsWithoutDigits(t *testing.T) {
	const letters, tries = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", 1000
	random, missed := rand.New(rand.NewPCG(1, 2)), 0
	for range tries {
		id := make([]byte, shortestID)
		for i := range id {
			id[i] = letters[random.IntN(len(letters))]
		}
		if Kind(string(id)) != "*" {
			missed++
		}
	}
	if missed > tries/10 {
		t.Errorf("%d of %d ids pass as words", missed, tries)
	}
}

func TestPattern(t *testing.T) {
	for kind, want := range map[string]string{
		"[*] * [INF] * became leader at term *": `\[INF\] .* became leader at term`,
		"info\tdone (*)":                        `info\tdone \(`,
		"* [*]":                                 ".*",
	} {
		if got := Pattern(kind); got != want {
			t.Errorf("Pattern(%q) = %q, want %q", kind, got, want)
		}
	}
}

func checkKind(t *testing.T, line string) {
	kind := Kind(line)
	if len(kind) > maxKind || !utf8.ValidString(kind) {
		t.Fatalf("Kind(%q) = %q", line, kind)
	}
	if matches, err := regexp.MatchString(Pattern(kind), line); !matches {
		t.Fatalf("%q, the pattern of %q, does not match %q (%v)", Pattern(kind), kind, line, err)
	}
}

func TestPattern_MatchesTheLinesOfItsKind(t *testing.T) {
	random, all := rand.New(rand.NewPCG(1, 2)), examples()
	for range 2000 {
		line := ""
		for range random.IntN(20) {
			from := all[random.IntN(len(all)-1)][0]
			from = from[random.IntN(len(from)):]
			line += from[:min(len(from), random.IntN(20))]
		}
		checkKind(t, line)
	}
}

func FuzzKind(f *testing.F) {
	for _, e := range examples() {
		f.Add(e[0])
	}
	f.Fuzz(checkKind)
}

func BenchmarkKind(b *testing.B) {
	line := examples()[4][0]
	b.SetBytes(int64(len(line)))
	for b.Loop() {
		Kind(line)
	}
}
