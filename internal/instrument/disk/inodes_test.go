//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os/exec"
	"testing"

	"whitewater/pkg/harness/record"
)

func TestLose_ReportsAStoredInodeNumberThatHasChanged(t *testing.T) {
	t.Parallel()
	const store = "stat -c inode=%i log >index; "
	for script, want := range map[string]bool{
		store + "sync index; rm log":                         true,
		store + "sync index; echo b >new; mv new log":        true,
		"touch $(stat -c inode-%i log); sync inode*; rm log": true,
		store + "rm log":                                false,
		store + "sync index; echo lost >>log":           false,
		store + "ln log twin; sync twin index; rm log":  false,
		"stat -c inode=%i . >index; sync index; rm log": false,
	} {
		d, dir := newDisk(t)
		var got string
		cmd := exec.Command("sh", "-ec", "echo text >log; sync log; "+script)
		cmd.Dir, d.OnDifference = dir, func(difference record.Difference) {
			if difference.What != interrupts && difference.Lasted == 0 { // a busy machine stalls the tracer
				got = difference.What
			}
		}
		if err := errors.Join(d.Start(cmd), cmd.Wait()); err != nil {
			t.Fatal(script, err)
		}
		if lose(t, d, KeepNothing, 0); (got != "") != want {
			t.Errorf("%s: reported %q", script, got)
		}
	}
}

func TestFindNumber(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]uint64{
		`{"id":1193046}`: 0x123456, "log\t0000000000123456\n": 0x123456, "11930460 a1193046": 0,
		"a\x56\x34\x12\x00\x00\x00\x00\x00": 0x123456, "\x00\x00\x00\x00\x00\x12\x34\x56a": 0x123456,
		"SET key 57": 0, "Inode: 57": 57,
	} {
		if got, _ := findNumber([]byte(text), []uint64{57, 0x123456}); got != want {
			t.Errorf("%q: found %d, want %d", text, got, want)
		}
	}
}
