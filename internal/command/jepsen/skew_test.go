package jepsen

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"whitewater/internal/check/checktest"
)

type logged struct {
	process, at int
	text        string
}

// registerLog returns the entries of a register in their true order. With "stale", one read in the middle misses the last write.
func registerLog(r *rand.Rand, clients int, stale bool) (all []logged) {
	value, now, running := 0, 1000, map[int]string{}
	add := func(process int, kind, op string) {
		now += 1 + r.IntN(100)
		all = append(all, logged{process, now, fmt.Sprintf("%d %s %s", process, kind, op)})
	}
	add(0, "invoke", "write 0")
	add(0, "ok", "write 0")
	for len(all) < 600 || stale {
		p := r.IntN(clients)
		switch {
		case stale && len(all) > 300 && len(running) == 0:
			add(0, "invoke", fmt.Sprint("write ", value+1))
			add(0, "ok", fmt.Sprint("write ", value+1))
			add(1, "invoke", "read nil")
			add(1, "ok", fmt.Sprint("read ", value))
			value, stale = value+1, false
		case running[p] != "":
			add(p, "ok", running[p])
			delete(running, p)
		case r.IntN(2) == 0:
			value++
			running[p] = fmt.Sprint("write ", value)
			add(p, "invoke", running[p])
		default:
			running[p] = fmt.Sprint("read ", value)
			add(p, "invoke", "read nil")
		}
	}
	return all
}

func TestJudge_TellsSkewFromJoinedLogs(t *testing.T) {
	for seed := range checktest.Seeds(40) {
		r := rand.New(rand.NewPCG(seed, 0))
		entries := registerLog(r, 2+r.IntN(3), seed%2 == 1)
		expect := func(what string, offset int, want string) {
			var lines []string
			for _, e := range entries {
				lines = append(lines, fmt.Sprintf("%s :time %d", e.text, e.at+offset*(4-e.process)))
			}
			pipe := iotest.HalfReader(strings.NewReader(file(strings.Join(lines, "; "))))
			if got := outcome(t, pipe, Options{Model: "cas-register"}); !strings.Contains(got, want) {
				t.Errorf("seed %d, %s: got %s, want %s", seed, what, got, want)
			}
		}
		for _, offset := range []int{1000, 5e9} {
			expect("different clocks", offset, []string{"pass", "fail"}[seed%2])
		}
		slices.SortStableFunc(entries, func(a, b logged) int { return cmp.Or(a.at/4000-b.at/4000, a.process-b.process) })
		expect("logs that were flushed in blocks", 0, "the time goes back")
		slices.SortStableFunc(entries, func(a, b logged) int { return a.process - b.process })
		expect("joined logs", 0, "the time goes back")
	}
}

func TestJudge_TakesLateLinesForNoSkew(t *testing.T) {
	refused := func(what string, entries []logged) {
		var lines []string
		for _, e := range entries {
			lines = append(lines, fmt.Sprintf("%s :time %d", e.text, e.at))
		}
		if got := outcome(t, strings.NewReader(file(strings.Join(lines, "; "))), Options{Model: "cas-register"}); !strings.Contains(got, "the time goes back") {
			t.Errorf("%s: got %s", what, got)
		}
	}
	for seed := range uint64(10) {
		entries := registerLog(rand.New(rand.NewPCG(seed, 0)), 2, false)
		slices.SortStableFunc(entries, func(a, b logged) int { return a.at - b.at + 500*(a.process-b.process) })
		refused("the lines of one client arrive late", entries)
		slices.SortStableFunc(entries[:len(entries)-20], func(a, b logged) int { return b.process - a.process })
		refused("joined logs with a common end", entries)
	}
	stale := []logged{{0, 1, "0 do write 0"}}
	for i := range 10 {
		stale = append(stale, logged{1, 100 + i, "1 do read 0"})
	}
	refused("stale reads between two logs of the writer", append(stale, logged{0, 50, "0 do write 1"}))
}
