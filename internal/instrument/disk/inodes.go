//go:build linux && (amd64 || arm64)

package disk

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io/fs"
	"maps"
	"math/bits"
	"path/filepath"
	"slices"
	"strconv"
	"unicode"
)

// What a power loss brings back can have a new inode number. That is common, and nearly every program calls stat, so neither can excuse a
// failure. But a program knows the old number after a power loss only if it has stored it. So the files are searched for it.

// The limits of that search.
const (
	mostSearchedNames = 20_000   // below one folder
	mostSearchedBytes = 16 << 20 // the smallest files come first
	leastRareNumber   = 100_000  // a lower one is in many files by chance
)

// renumbering has what a power loss has brought back under new inode numbers.
type renumbering struct {
	former  map[identity]uint64
	folders map[string]*Disk // where to search
}

// add notes a change that was just undone.
func (r renumbering) add(c *change) {
	nc, _ := c.undo.(nameChange)
	if nc.was == (object{}) || identityAt(nc.path) == nc.was.id {
		return
	}
	r.former[identityAt(nc.path)] = nc.was.id.ino
	for _, root := range c.by.roots {
		if root.Overlay == "" { // an image is too large
			r.folders[root.Path] = c.by
		}
	}
	if c.by.rootOf(nc.path).Overlay != "" {
		r.folders[filepath.Dir(nc.path)] = c.by
	}
}

// searched is a name that a power loss has left.
type searched struct {
	fs.FileInfo
	path string
	disk *Disk
}

// start returns the first bytes of a file; nothing if it cannot be read.
func (f searched) start(most int64) []byte {
	if most == 0 || !f.Mode().IsRegular() {
		return nil
	}
	reader, err := openPages(f.path)
	if err != nil {
		return nil
	}
	defer reader.Close()
	text := make([]byte, min(most, f.Size()))
	n, _ := reader.ReadAt(text, 0) // an error leaves it short
	return text[:n]
}

func (r renumbering) list() (all []searched) {
	for folder, d := range r.folders {
		most := len(all) + mostSearchedNames
		_ = filepath.Walk(folder, func(path string, info fs.FileInfo, err error) error { // it skips what it cannot read
			switch {
			case len(all) == most:
				return fs.SkipAll
			case path == d.keptFor(path):
				return fs.SkipDir
			case err == nil:
				all = append(all, searched{info, path, d})
			}
			return nil
		})
	}
	slices.SortFunc(all, func(a, b searched) int { return cmp.Or(cmp.Compare(a.Size(), b.Size()), cmp.Compare(a.path, b.path)) })
	return all
}

// report reports a file that has one of the old numbers. All changes must have been undone.
func (r renumbering) report() {
	all, names := r.list(), map[uint64]string{}
	for _, f := range all {
		if number, ok := r.former[identityOf(f)]; ok { // others have lost their creation too
			names[number] = f.disk.relative(f.path)
		}
	}
	if len(names) == 0 {
		return
	}
	numbers, left := slices.Sorted(maps.Keys(names)), int64(mostSearchedBytes)
	for _, f := range all {
		text := f.start(left)
		left -= int64(len(text))
		if number, ok := findNumber(append(text, "\n"+f.Name()...), numbers); ok {
			f.disk.differ("the disk model brought " + names[number] + " back with a new inode number, and " + f.disk.relative(f.path) + " has the old one")
			return
		}
	}
}

// findNumber looks for one of some sorted inode numbers, as a decimal or hexadecimal word or as eight bytes.
func findNumber(text []byte, numbers []uint64) (uint64, bool) {
	const longestWord = 20
	least, most := numbers[0], numbers[len(numbers)-1]
	if least < leastRareNumber && !bytes.Contains(bytes.ToLower(text), []byte("inode")) {
		least = leastRareNumber
	}
	wanted := func(n uint64) (found bool) {
		if least <= n && n <= most {
			_, found = slices.BinarySearch(numbers, n)
		}
		return found
	}
	for word := range bytes.FieldsFuncSeq(text, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
		if len(word) > longestWord || len(word) < bits.Len64(least)/4 {
			continue
		}
		for _, base := range []int{10, 16} {
			if n, err := strconv.ParseUint(string(bytes.TrimPrefix(word, []byte("0x"))), base, 64); err == nil && wanted(n) {
				return n, true
			}
		}
	}
	for ; len(text) >= 8; text = text[1:] {
		for _, n := range [...]uint64{binary.LittleEndian.Uint64(text), binary.BigEndian.Uint64(text)} {
			if wanted(n) {
				return n, true
			}
		}
	}
	return 0, false
}
