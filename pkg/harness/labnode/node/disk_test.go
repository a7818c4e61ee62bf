package node

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"
)

func open(t *testing.T, dir string) (d *disk, state, snapshot string) {
	t.Helper()
	d, s, snap, err := openDisk(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.close(); err != nil {
			t.Error(err)
		}
	})
	return d, string(s), string(snap)
}

func save(t *testing.T, d *disk, state, snapshot string) {
	t.Helper()
	if err := d.save(func() ([]byte, []byte) { return []byte(state), []byte(snapshot) }); err != nil {
		t.Fatal(err)
	}
}

func TestDisk_ReturnsTheLastSave(t *testing.T) {
	dir := t.TempDir()
	d, state, snapshot := open(t, dir)
	if state != "" || snapshot != "" {
		t.Fatalf("a new disk has %q and %q", state, snapshot)
	}
	for _, s := range []string{"a long first state", "b", "c"} {
		save(t, d, s, "snapshot of "+s)
		if _, state, snapshot := open(t, dir); state != s || snapshot != "snapshot of "+s {
			t.Errorf("read %q and %q after saving %q", state, snapshot, s)
		}
	}
}

// A crash in the middle of a save leaves a file that is damaged anywhere. The save before it must survive.
func TestDisk_SurvivesAHalfWrittenSave(t *testing.T) {
	dir := t.TempDir()
	d, _, _ := open(t, dir)
	save(t, d, "first", "one")
	save(t, d, "second", "two")
	path := filepath.Join(dir, "raft-0") // the second save
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for i := range whole {
		damaged := bytes.Clone(whole)
		damaged[i] ^= 0x40
		for _, text := range [][]byte{damaged, whole[:i]} {
			if err := os.WriteFile(path, text, 0o644); err != nil {
				t.Fatal(err)
			}
			if _, state, snapshot := open(t, dir); state != "first" || snapshot != "one" {
				t.Fatalf("read %q and %q after damage at byte %d", state, snapshot, i)
			}
		}
	}
}

func FuzzDecodeSave(f *testing.F) {
	f.Add(encodeSave(7, []byte("state"), []byte("snapshot")), true)
	f.Add([]byte{}, false)
	f.Fuzz(func(t *testing.T, data []byte, seal bool) {
		if seal && len(data) >= 4 { // correct the checksum, so that the parser reads the mutated fields
			sum := crc32.Checksum(data[4:], crc32.MakeTable(crc32.Castagnoli))
			data = append(binary.BigEndian.AppendUint32(nil, sum), data[4:]...)
		}
		number, state, snapshot, ok := decodeSave(data)
		if ok && !bytes.HasPrefix(data, encodeSave(number, state, snapshot)) {
			t.Errorf("%x is read as save %d, %x, %x", data, number, state, snapshot)
		}
	})
}
