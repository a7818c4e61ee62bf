//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const noSpace = "no space left on device"

// writeSource makes the file from which the operation "put" takes its data.
func writeSource(t *testing.T, dir, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, "..", "source"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// Every call writes the part that fits, returns its length and advances its offsets. A power loss undoes exactly that part.
func TestFull_ShortWrites(t *testing.T) {
	t.Parallel()
	source := strings.Repeat("0123456789abcdefghijklm", 400)
	d, dir := newDisk(t)
	writeSource(t, dir, source)
	var before, ops, want []string
	calls := append(slices.Clone(writeCalls), "append")
	for _, how := range calls {
		before = append(before, "put "+how+" write 0 3341")
		short, refused := fmt.Sprintf("put %s %s 3341 1001 3341", how, how), fmt.Sprintf("put %s %s 4096 1", how, how)
		ops, want = append(ops, short, refused), append(want, short+": wrote 755", refused+": "+noSpace)
	}
	succeed(t, nil, dir, before...)
	d.Set(Fault{Full: true})
	if errs := script(t, d, dir, ops...); errs != strings.Join(want, "; ") || d.Hits() != int64(len(ops)) {
		t.Errorf("after %d hits the program saw %q", d.Hits(), errs)
	}
	written := contents(t, dir)
	lose(t, d, KeepNothing, 0)
	for how, left := range contents(t, dir) {
		if size := map[bool]int{false: 3341, true: pageSize}[how == "dsync"]; written[how] != source[:pageSize] || left != source[:size] {
			t.Errorf("%s: the file held %d bytes, and %d after a power loss, or the wrong ones", how, len(written[how]), len(left))
		}
	}
}

// spaceCase is a program on a full disk. An operation may end with " = " and the error that it must get.
type spaceCase struct {
	name        string
	space       int64
	before, ops []string
}

func spaceCases() []spaceCase {
	const full = " = " + noSpace
	pieces, small := []string{"put f allocate 0 131072"}, []string{}
	for i := range 8 {
		pieces = append(pieces, fmt.Sprintf("put f write %d 4096", i*4*pageSize))
		small = append(small, fmt.Sprintf("put f append %d 1000", i*1000))
	}
	return []spaceCase{
		{"small writes", 8192, nil, append(small, "put f append 8000 1000 = wrote 192", "put g write 0 1"+full)},
		{"less than a block", 5000, nil, []string{
			"put f write 0 4500", "put g write 0 1" + full, "put f write 4500 600 = wrote 500", "put f write 5000 1" + full, "put f write 0 5000",
			"put f resize 0", "put g write 0 6000 = wrote 5000",
		}},
		{"a file in many pieces", 0, append(pieces, "sync f"), []string{"put f write 4096 8192", "put f append 131072 1" + full}},
		{"holes", 4096, []string{"put f write 0 1", "put f write 1048576 1"}, []string{
			"put f write 1 100", "put f write 8000 500 = wrote 192", "put f write 65536 1" + full, "put f resize 2000000", "put f write 1048577 9",
		}},
		{"a hole between reserved blocks", 0, []string{"put f allocate 0 4096", "put f resize 16384"}, []string{"put f write 0 8192 = wrote 4096"}},
		{"reserved behind the end", 0, []string{"put f reserve 0 8192"}, []string{"put f append 0 9000 = wrote 8192"}},
		{"fallocate", 8192, nil, []string{
			"put f allocate 0 8193" + full, "put f allocate 0 8192", "put f allocate 0 8192", "put f write 0 8192", "put g reserve 0 1" + full,
		}},
		{"O_DIRECT", 5000, nil, []string{"put f direct 0 8192 = wrote 4096", "put f direct 4096 4096" + full}},
		{"truncated and punched", 0, []string{"put f write 0 12288"}, []string{
			"put f resize 4097", "put g write 0 8192 = wrote 4096", "put f punch 0 4096", "put g write 4096 8192 = wrote 4096",
		}},
		{"removed and replaced", 0, []string{"put f write 0 1", "link f f2", "put g write 0 1", "put h write 0 1"}, []string{
			"remove f", "put i write 0 1" + full, "remove f2", "rename g h", "put i write 0 9000 = wrote 8192",
		}},
		{"removed while open", 0, []string{"put f write 0 1"}, []string{"put f hold", "remove f", "put g write 0 1" + full}},
		{"directories", 4096, nil, []string{"mkdir d", "mkdir e = mkdir e: " + noSpace, "create f", "remove d", "put f write 0 4096"}},
	}
}

// The results are the same on the file system of the tests and on tmpfs, which does not tell where a file's blocks are.
func TestFull_CountsBlocks(t *testing.T) {
	t.Parallel()
	for _, c := range spaceCases() {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.check(t, t.TempDir())
			if memory, err := os.MkdirTemp("/dev/shm", "diskfault"); err == nil {
				defer os.RemoveAll(memory)
				if c.name != "O_DIRECT" { // tmpfs has it only since Linux 6.6
					c.check(t, memory)
				}
			}
		})
	}
}

func (c spaceCase) check(t *testing.T, parent string) {
	dir := filepath.Join(parent, "data")
	d, err := New(dir)
	if err != nil || os.Mkdir(dir, 0o755) != nil {
		t.Fatal("no data directory", err)
	}
	writeSource(t, dir, strings.Repeat("x", 4*pageSize))
	if len(c.before) > 0 {
		succeed(t, d, dir, c.before...)
	}
	d.Set(Fault{Full: true, Space: c.space})
	var ops, want []string
	for _, line := range c.ops {
		op, result, fails := strings.Cut(line, " = ")
		if ops = append(ops, op); fails {
			want = append(want, op+": "+result)
		}
	}
	if errs := script(t, d, dir, ops...); errs != strings.Join(want, "; ") || d.Hits() != int64(len(want)) {
		t.Errorf("in %s, after %d hits, the program saw\n%q, want\n%q", parent, d.Hits(), errs, strings.Join(want, "; "))
	}
	lose(t, d, KeepNothing, 0)
}
