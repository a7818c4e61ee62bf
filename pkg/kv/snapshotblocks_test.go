package kv

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// inBlocks converts a snapshot to version 1, with blocks of this size. test/upgrade tests snapshots that a release wrote.
func inBlocks(snapshot []byte, size int) []byte {
	data := binary.BigEndian.AppendUint32([]byte(snapshotMagic), blockVersion)
	for payload := range slices.Chunk(snapshot[snapshotHeadBytes:], size) {
		crc := blockChecksum(int64(len(data)), payload)
		data = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(data, uint32(len(payload))), crc)
		data = append(data, payload...)
	}
	return data
}

// The records may end anywhere in a block, also with its last byte.
func TestRestore_Version1(t *testing.T) {
	for size := blockBytes - 16; size < blockBytes; size++ {
		s := newScript(t)
		s.verdict(put("k", strings.Repeat("v", size)), Done)
		want, other := snapshot(t, s.machine), NewMachine()
		restore(t, other, s.machine.Applied(), inBlocks(want, blockBytes))
		if !bytes.Equal(snapshot(t, other), want) {
			t.Errorf("a value of %d bytes: the state differs", size)
		}
	}
}

func TestRestore_RefusesDamagedVersion1(t *testing.T) {
	s := busy(t)
	at, records := s.machine.Applied(), snapshot(t, s.machine)
	data := inBlocks(records, blockBytes)
	const second = snapshotHeadBytes + blockHeadBytes + blockBytes // where the second block begins
	flipped := func(offset int) []byte {
		changed := slices.Clone(data)
		changed[offset] ^= 0x40
		return changed
	}
	for _, c := range []struct {
		name string
		data []byte
		want string
	}{
		{"length", flipped(second), "the block at byte 65552 has length 1073807360"},
		{"checksum", flipped(second + 4), "the block at byte 65552 has a wrong checksum"},
		{"payload", flipped(second + 100), "the block at byte 65552 has a wrong checksum"},
		{"no block", data[:snapshotHeadBytes], "unexpected EOF"},
		{"end between blocks", data[:second], "unexpected EOF"},
		{"end after a head", data[:second+blockHeadBytes], "unexpected EOF"},
		{"last byte missing", data[:len(data)-1], "unexpected EOF"},
		{"byte after the last block", append(slices.Clone(data), 0), "unexpected EOF"},
		{"byte after the last record", inBlocks(append(slices.Clone(records), 0), blockBytes), "more data follows the last record"},
		{"short block before another", inBlocks(records, 100), "more data follows the last block, at byte 116"},
	} {
		m := NewMachine()
		err := m.Restore(t.Context(), at, bytes.NewReader(c.data))
		if _, ok := errors.AsType[*SnapshotError](err); !ok || !strings.Contains(err.Error(), c.want) || m.Applied().Index != 0 {
			t.Errorf("%s: got %v at %v, want %q and no change", c.name, err, m.Applied(), c.want)
		}
	}
}

// The offset of a wrong record counts the heads of the blocks.
func TestRestore_OffsetInVersion1(t *testing.T) {
	records := numbers(2, 9, 50, 2, 0, 1) + "k" + numbers(1, blockBytes) + strings.Repeat("v", blockBytes) + numbers(0)
	data := inBlocks(framed(records), blockBytes)
	err := NewMachine().Restore(t.Context(), protocol.Position{Term: 2, Index: 9}, bytes.NewReader(data))
	if bad, ok := errors.AsType[*SnapshotError](err); !ok || bad.Offset != int64(len(data)-1) {
		t.Errorf("got %v, want an error at byte %d", err, len(data)-1)
	}
}
