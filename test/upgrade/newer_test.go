package upgrade

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// newer is a version that no format has.
const newer = 99

// setVersion changes the version in a header, and corrects the header's checksum. It also appends bytes, as a newer format may.
func setVersion(t *testing.T, file string, versionAt, checksumAt int) string {
	data := readFile(t, file)
	binary.BigEndian.PutUint32(data[versionAt:], newer)
	binary.BigEndian.PutUint32(data[checksumAt:], crc32.Checksum(data[:checksumAt], crc32.MakeTable(crc32.Castagnoli)))
	must(t, os.WriteFile(file, append(data, "a new field, which is longer than all others"...), 0o644))
	return file
}

func writeNewerState(w io.Writer) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32([]byte("wwkv"), newer), "new records"...))
	return err
}

// withLog opens n1's data directory, as a newer program would.
func withLog(t *testing.T, dir string, change func(*storage.Log, protocol.State) error) {
	log, found, err := storage.Open(storage.Options{Dir: dir, NodeID: "n1"})
	must(t, err)
	must(t, change(log, found.State))
	must(t, log.Close())
}

// newerFiles has a function for each format of a data directory. It gives one file a newer version, and returns its path.
func newerFiles() map[string]func(t *testing.T, dir string) string {
	return map[string]func(t *testing.T, dir string) string{
		"meta": func(t *testing.T, dir string) string {
			file := filepath.Join(dir, "meta")
			must(t, os.WriteFile(file, []byte(`{"node":{"name":"n1"},"format":99}`), 0o644))
			return file
		},
		"mark":     func(t *testing.T, dir string) string { return setVersion(t, filepath.Join(dir, "mark"), 40, 44) },
		"segment":  func(t *testing.T, dir string) string { return setVersion(t, onlyFile(t, dir, "log/*.log"), 8, 60) },
		"snapshot": func(t *testing.T, dir string) string { return setVersion(t, onlyFile(t, dir, "snap/*.snap"), 8, 60) },
		"command": func(t *testing.T, dir string) string {
			withLog(t, dir, func(log *storage.Log, s protocol.State) error {
				command := kv.Command{Op: kv.OpPut, Key: []byte("k")}.Encode()
				command[0] = newer
				return log.Persist(protocol.Persist{Number: 1, HardState: s.HardState, Entries: []protocol.Entry{{Index: s.Last().Index + 1, Term: s.Term, Data: command}}})
			})
			return onlyFile(t, dir, "log/*.log")
		},
		"state": func(t *testing.T, dir string) string {
			withLog(t, dir, func(log *storage.Log, s protocol.State) error {
				_, err := log.SaveSnapshot(protocol.SnapshotMeta{Position: s.Last(), Configuration: s.Snapshot.Configuration}, writeNewerState)
				return err
			})
			return filepath.Join(dir, "snap")
		},
	}
}

func TestNewer_DataDirectory(t *testing.T) {
	program := raftnode(t)
	for name, change := range newerFiles() {
		t.Run(name, func(t *testing.T) {
			dir := copyOf(t, "testdata/e5366d0a/n1")
			file := change(t, dir)
			if name != "mark" {
				must(t, os.Remove(filepath.Join(dir, "mark"))) // every start that gets far enough to write creates it
			}
			peers := "n1=" + freeAddress(t) + ",n2=" + freeAddress(t) + ",n3=" + freeAddress(t)
			refuses(t, dir, file, program, "--id", "n1", "--data-dir", dir, "--peers", peers, "--fixed-peers", "--http-listen", freeAddress(t))
			refuses(t, dir, file, program, "verify", dir)
			if !strings.Contains(name, "command") && !strings.Contains(name, "state") { // inspect does not decode these
				refuses(t, dir, file, program, "inspect", dir)
			}
			refuses(t, dir, file, program, "recover", "--yes", "--data-dir", dir)
		})
	}
}

func TestNewer_Backup(t *testing.T) {
	program, dir := raftnode(t), t.TempDir()
	outer, inner := filepath.Join(dir, "file.snap"), filepath.Join(dir, "state.snap")
	must(t, os.WriteFile(outer, readFile(t, "testdata/e5366d0a/backup.snap"), 0o644))
	setVersion(t, outer, 8, 60)
	backup, err := storage.NewBackup(protocol.SnapshotMeta{Position: protocol.Position{Term: 1, Index: 1}}, writeNewerState)
	must(t, err)
	var data bytes.Buffer
	_, err = backup.WriteTo(&data)
	must(t, err)
	must(t, os.WriteFile(inner, data.Bytes(), 0o644))
	for _, file := range []string{outer, inner} {
		refuses(t, dir, file, program, "verify", file)
		refuses(t, dir, file, program, "restore", "--data-dir", filepath.Join(dir, "n1"), file)
	}
}

func TestNewer_Recording(t *testing.T) {
	program, dir := filepath.Join(filepath.Dir(raftnode(t)), "chaosproxy"), t.TempDir()
	file := filepath.Join(dir, "recording.jsonl")
	must(t, os.WriteFile(file, []byte(`{"seed":"now a text","record":99}`+"\n"), 0o644))
	refuses(t, dir, file, program, "--listen", freeAddress(t), "--replay", file)
}

// refuses runs a program that must fail, name the file, its version and the remedy, and change nothing in dir.
func refuses(t *testing.T, dir, file, program string, args ...string) {
	t.Helper()
	before := tree(t, dir)
	p := startProcess(t, program, args...)
	code, output := p.wait(t), p.output(t)
	if code <= 0 || strings.Contains(output, "damaged") {
		t.Errorf("%v: exit code %d, want a failure that is not called damage", args, code)
	}
	for _, want := range []string{file, "version 99", "that wrote it"} {
		if !strings.Contains(output, want) {
			t.Errorf("%v does not say %q", args, want)
		}
	}
	if !maps.Equal(tree(t, dir), before) {
		t.Errorf("%v changed %s", args, dir)
	}
}

// tree returns the names and contents of everything in dir.
func tree(t *testing.T, dir string) map[string]string {
	all := map[string]string{}
	must(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if all[path] = ""; err == nil && !entry.IsDir() && entry.Name() != "lock" { // it has the id of the last process
			all[path] = string(readFile(t, path))
		}
		return err
	}))
	return all
}
