package kv

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"whitewater/pkg/raft/protocol"
)

// Restore rejects every truncation and extra bytes, and reports their offset. The state does not change.
func TestRestore_RefusesOtherLengths(t *testing.T) {
	s := busy(t)
	at, data := s.machine.Applied(), snapshot(t, s.machine)
	m := newScript(t)
	m.verdict(put("before", "v"), Done)
	before := dump(m.machine)
	reject := func(data []byte, offset int) {
		t.Helper()
		err := m.machine.Restore(context.Background(), at, bytes.NewReader(data))
		bad, ok := errors.AsType[*SnapshotError](err)
		if !ok || bad.Offset != int64(offset) || !strings.Contains(err.Error(), fmt.Sprintf("byte %d: ", offset)) {
			t.Fatalf("%d of its bytes: got %v, want an error at byte %d", len(data), err, offset)
		}
		if dump(m.machine) != before {
			t.Fatalf("%d of its bytes: the state changed", len(data))
		}
	}
	for i := range 60 {
		reject(data[:i], i)
		reject(data[:i*len(data)/60], i*len(data)/60)
	}
	reject(data[:len(data)-1], len(data)-1)
	reject(append(slices.Clone(data), 0), len(data))
}

// headBytes is the length of magic and version.
const headBytes = 8

// framed returns a snapshot with any records.
func framed(records string) []byte {
	return slices.Concat([]byte(snapshotMagic), []byte{0, 0, 0, snapshotVersion}, []byte(records))
}

// numbers returns numbers as snapshots contain them.
func numbers(n ...uint64) string {
	var all []byte
	for _, v := range n {
		all = binary.AppendUvarint(all, v)
	}
	return string(all)
}

// Each rule of the format. The snapshot is at entry 9 of term 2, and log time is 50.
func TestRestore_RefusesRecords(t *testing.T) {
	digest := strings.Repeat("d", 32)
	keys := func(n uint64) string { return numbers(2, 9, 50, n, 0) }
	sessions := func(n uint64) string { return numbers(2, 9, 50, 0, n) }
	at := protocol.Position{Term: 2, Index: 9}
	for _, c := range []struct {
		name, records string
		offset        int64 // in the records; -1: the snapshot is valid
		want          string
	}{
		{"nothing there", keys(0), -1, ""},
		{"a key", keys(1) + numbers(1) + "k" + numbers(9, 1) + "v", -1, ""},
		{"a session", sessions(1) + numbers(3, 5, 55, 1) + digest + numbers(1, 2, 9, 4), -1, ""},
		{"a session that never wrote", sessions(1) + numbers(3, 5, 50, 0), -1, ""},
		{"other term", numbers(1, 9, 50, 0, 0), 0, "term 1 must be 2"},
		{"other index", numbers(2, 8, 50, 0, 0), 1, "index 8 must be 9"},
		{"log time", numbers(2, 9, 1<<63, 0, 0), 2, "log time 9223372036854775808 must be from 0 to"},
		{"more keys than entries", keys(10), 3, "number of keys 10 must be from 0 to 9"},
		{"more sessions than entries", sessions(10), 4, "number of sessions 10"},
		{"long form of a number", "\x82\x00" + numbers(9, 50, 0, 0), 0, "term: the number is too long"},
		{"endless number", strings.Repeat("\xff", 11), 0, "term: the number is too long"},
		{"empty key", keys(1) + numbers(0), 5, "length of a key 0 must be from 1 to 1048576"},
		{"long key", keys(1) + numbers(1<<20+1), 5, "length of a key 1048577"},
		{"long value", keys(1) + numbers(1) + "k" + numbers(1, 1<<30+1), 8, "length of a value 1073741825"},
		{"revision 0", keys(1) + numbers(1) + "k" + numbers(0), 7, "revision 0 must be from 1 to 9"},
		{"revision to come", keys(1) + numbers(1) + "k" + numbers(10), 7, "revision 10"},
		{"keys out of order", keys(2) + numbers(1) + "k" + numbers(1, 0) + numbers(1) + "j" + numbers(2, 0), 9, `key "j" follows key "k"`},
		{"key twice", keys(2) + numbers(1) + "k" + numbers(1, 0) + numbers(1) + "k" + numbers(2, 0), 9, `key "k" follows key "k"`},
		{"key missing", keys(2) + numbers(1) + "k" + numbers(1, 0), 9, "unexpected EOF"},
		{"session 0", sessions(1) + numbers(0), 5, "session 0 must be from 1 to 9"},
		{"session to come", sessions(1) + numbers(10), 5, "session 10"},
		{"sessions out of order", sessions(2) + numbers(3, 5, 55, 0) + numbers(3), 9, "session 3 must be from 4 to 9"},
		{"time to live", sessions(1) + numbers(3, 1<<63), 6, "time to live"},
		{"expired session", sessions(1) + numbers(3, 5, 49), 7, "deadline 49 must be from 50 to 55"},
		{"deadline too late", sessions(1) + numbers(3, 5, 56), 7, "deadline 56"},
		{"verdict", sessions(1) + numbers(3, 5, 55, 1) + digest + numbers(3), 41, "verdict 3 must be from 0 to 2"},
		{"answer of a later term", sessions(1) + numbers(3, 5, 55, 1) + digest + numbers(0, 3), 42, "term of a result 3"},
		{"answer before its session", sessions(1) + numbers(3, 5, 55, 1) + digest + numbers(0, 2, 2), 43, "index of a result 2 must be from 3 to 9"},
		{"answer with a revision to come", sessions(1) + numbers(3, 5, 55, 1) + digest + numbers(0, 2, 9, 10), 44, "revision of a result 10"},
		{"something behind", keys(0) + "x", 5, "more data follows the last record"},
	} {
		t.Run(c.name, func(t *testing.T) {
			err := NewMachine().Restore(context.Background(), at, bytes.NewReader(framed(c.records)))
			if c.offset < 0 {
				if err != nil {
					t.Fatal(err)
				}
				return
			}
			bad, ok := errors.AsType[*SnapshotError](err)
			if !ok || bad.Offset != headBytes+c.offset || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q at byte %d", err, c.want, headBytes+c.offset)
			}
		})
	}
	for want, head := range map[string]string{
		"this is not a snapshot": "wwKV\x00\x00\x00\x02",
		"format version 200":     "wwkv\x00\x00\x00\xc8",
		"unexpected EOF":         "wwk",
	} {
		if err := NewMachine().Restore(context.Background(), at, strings.NewReader(head)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", head, err, want)
		}
	}
}

func TestRestore_ReadErrors(t *testing.T) {
	s := busy(t)
	at, data := s.machine.Applied(), snapshot(t, s.machine)
	broken := errors.New("input/output error")
	for _, good := range []int{0, 5, 20, 70000, len(data)} {
		r := io.MultiReader(bytes.NewReader(data[:good]), iotest.ErrReader(broken))
		err := NewMachine().Restore(context.Background(), at, r)
		bad, ok := errors.AsType[*SnapshotError](err)
		if !errors.Is(err, broken) || !ok || bad.Offset != int64(good) {
			t.Errorf("after %d bytes: %v", good, err)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if err := NewMachine().Restore(ctx, at, bytes.NewReader(data)); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled: %v", err)
	}
}

func TestSnapshot_WriteErrors(t *testing.T) {
	write, err := busy(t).machine.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	full := errors.New("no space left on device")
	for _, room := range []int{0, 8, 70000} {
		if err := write(&shortWriter{room: room, err: full}); !errors.Is(err, full) {
			t.Errorf("room for %d bytes: %v", room, err)
		}
	}
}

// shortWriter fails when it has no room left. It must not be called after that.
type shortWriter struct {
	room int
	err  error
	dead bool
}

func (w *shortWriter) Write(p []byte) (int, error) {
	if w.dead {
		panic("written to after an error")
	}
	if len(p) > w.room {
		w.dead = true
		return w.room, w.err
	}
	w.room -= len(p)
	return len(p), nil
}

// Restore allocates memory for the bytes that arrive, not for the length that a snapshot claims.
func TestRestore_AllocatesWhatIsThere(t *testing.T) {
	data := framed(numbers(1, 9, 0, 9, 0, 1) + "k" + numbers(1, MaxValueBytes))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	err := NewMachine().Restore(context.Background(), protocol.Position{Term: 1, Index: 9}, bytes.NewReader(data))
	runtime.ReadMemStats(&after)
	if !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("got %v", err)
	}
	if got := after.TotalAlloc - before.TotalAlloc; got > 1<<20 {
		t.Errorf("%d bytes were allocated for a missing value", got)
	}
}

// restored checks that data is rejected without changing the state, or that the restored state is written as the same data.
func restored(t *testing.T, at protocol.Position, data []byte) {
	m := NewMachine()
	err := m.Restore(context.Background(), at, bytes.NewReader(data))
	if err == nil {
		if again := snapshot(t, m); !bytes.Equal(again, data) && !bytes.Equal(inBlocks(again, blockBytes), data) {
			t.Fatalf("restored\n%x\nand wrote\n%x", data, again)
		}
		return
	}
	if bad, ok := errors.AsType[*SnapshotError](err); !ok || bad.Offset > int64(len(data)) {
		t.Fatalf("rejected with %v, want a SnapshotError", err)
	}
	if got, want := dump(m), dump(NewMachine()); got != want {
		t.Fatalf("rejected, but the state changed: %s", got)
	}
}

func FuzzRestore(f *testing.F) {
	at := protocol.Position{Term: 2, Index: 9}
	f.Add(framed(numbers(2, 9, 50, 0, 0)))
	f.Add(inBlocks(framed(""), blockBytes))
	f.Add(inBlocks(framed(numbers(2, 9, 50, 0, 0)), blockBytes))
	f.Add(framed(numbers(2, 9, 50, 2, 1, 1) + "k" + numbers(9, 1) + "v" + numbers(2) + "kk" + numbers(3, 0, 3, 5, 50, 0)))
	f.Add(framed(numbers(2, 9, 50, 0, 1, 3, 5, 55, 1) + strings.Repeat("d", 32) + numbers(1, 2, 9, 4)))
	f.Fuzz(func(t *testing.T, data []byte) { restored(t, at, data) })
}
