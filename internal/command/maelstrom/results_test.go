package maelstrom

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

func TestResults(t *testing.T) {
	op := func(kind load.Kind, text string, call, end time.Duration, outcome load.Outcome) load.Operation {
		return load.Operation{Kind: kind, Input: text, Output: text, Call: int64(call * time.Millisecond), Return: int64(end * time.Millisecond), Outcome: outcome}
	}
	history := []load.Operation{
		op(load.Add, "1", 1, 2, load.OK),        // never absent: 0 ms
		op(load.Add, "2", 1, 10, load.OK),       // last absent at 110: 100 ms
		op(load.Add, "3", 1, 5, load.Unknown),   // known by the read that ends at 21, last absent at 50: 29 ms
		op(load.Add, "4", 1, 5, load.OK),        // lost
		op(load.Add, "5", 1, 5, load.Unknown),   // never read
		op(load.Read, "1 2 3", 20, 21, load.OK), // another node has 2 only later
		op(load.Read, "1", 50, 51, load.OK),
		op(load.Read, "1 3", 110, 111, load.OK),
		op(load.Read, "", 150, 151, load.Unknown),
		op(load.Read, "1 2 3", 200, 201, load.OK),
	}
	traffic := maelstrom.Traffic{Clients: maelstrom.Counts{Sent: 20, Received: 20}, Servers: maelstrom.Counts{Sent: 25, Received: 24}}
	got := results("broadcast", runfolder.Result{Verdict: check.Fail}, history, traffic).String()
	got = strings.Join(strings.Fields(got), " ")
	for _, want := range []string{
		":count 10, :ok-count 7, :fail-count 1, :info-count 2, :by-f {:broadcast {:count 5,",
		":ok-fraction 0.7}",
		":all {:send-count 45, :recv-count 44, :msg-count 45, :msgs-per-op 4.5}",
		":servers {:send-count 25, :recv-count 24, :msg-count 25, :msgs-per-op 2.5}",
		":attempt-count 5, :stable-count 3, :lost-count 1, :never-read-count 1, :stale-count 2, :stable-latencies {0 0, 0.5 29, 0.95 100, 0.99 100, 1 100}}, :valid? false}",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%s\nlacks %s", got, want)
		}
	}
}
