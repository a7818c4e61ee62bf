package judge

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestFoldRepeats_LeavesTheCallsThatChangedSomething(t *testing.T) {
	var calls []call
	send := func(to, text string) {
		calls = append(calls, call{Mono: int64(len(calls)) * int64(time.Second), From: "n1", To: to, Text: text})
	}
	send("n2", "Vote Term=2: no reply after 4s")
	send("n3", "Vote Term=2: Granted=true after 2ms")
	send("n3", "Append Entries[0]: Success=true after 1ms")
	send("n2", "Append Entries[0]: no reply after 4.001s")
	send("n3", "Append Entries[0]: Success=true after 3ms")
	send("n3", "Append Entries[5]: Success=true after 1ms")
	send("n2", "Append Entries[5]: Success=false after 1ms")
	send("n2", "Append Entries[9]: no reply after 4s")
	var got []string
	for _, s := range foldRepeats(calls) {
		got = append(got, s.line(0))
	}
	want := []string{
		"+0.000s n1 -> n2 Vote Term=2: no reply after 4s (nor to any call until +3.000s)",
		"+1.000s n1 -> n3 Vote Term=2: Granted=true after 2ms",
		"+2.000s n1 -> n3 Append Entries[0]: Success=true after 1ms (repeated until +4.000s)",
		"+5.000s n1 -> n3 Append Entries[5]: Success=true after 1ms",
		"+6.000s n1 -> n2 Append Entries[5]: Success=false after 1ms",
		"+7.000s n1 -> n2 Append Entries[9]: no reply after 4s",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
