package damage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

// Spec says what to do to one file.
type Spec struct {
	Files   string // pattern for the file's name or, if it has a slash, for its path in the folder; "": any file
	Bits    int    // how many bits flip, each in another byte; fewer if the file has fewer bytes of data
	Shorten bool   // the file loses its end instead
}

// Done is what has happened to a file.
type Done struct {
	File  string // relative to the folder
	Bytes int64  // bytes of data that were changed or removed
	Text  string // names the file and the bytes
}

// ErrNoData means that the folder has nothing to damage.
var ErrNoData = errors.New("no file holds data")

// Check returns ErrNoData if Folder would.
func Check(dir string, spec Spec) error {
	_, total, err := candidates(dir, spec.Files)
	if err == nil && total == 0 {
		return ErrNoData
	}
	return err
}

// Folder damages one file in or below a folder that nobody is changing. Each byte of data has the same chance to be hit first.
func Folder(dir string, spec Spec, random *rand.Rand) (Done, error) {
	files, total, err := candidates(dir, spec.Files)
	if err != nil {
		return Done{}, err
	}
	if total == 0 {
		return Done{}, ErrNoData
	}
	first := random.Int64N(total)
	for first >= files[0].data {
		first, files = first-files[0].data, files[1:]
	}
	f := files[0]
	if spec.Shorten {
		return f.shorten(first)
	}
	ranks := map[int64]bool{first: true}
	for int64(len(ranks)) < min(int64(spec.Bits), f.data) {
		ranks[random.Int64N(f.data)] = true
	}
	return f.flip(slices.Sorted(maps.Keys(ranks)), random)
}

// file is a file that may be damaged. The rank of a byte of data is the number of such bytes before it.
type file struct {
	path, name string
	size, data int64 // all bytes, and those that are not zero
}

// candidates returns the regular files that match, in the order of their names, and the sum of their data. It follows no links.
func candidates(dir, pattern string) (files []file, total int64, err error) {
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		matched := name
		if !strings.Contains(pattern, "/") {
			matched = entry.Name()
		}
		if matches, err := path.Match(pattern, matched); pattern != "" && !matches {
			return err
		}
		f := file{path: filepath.Join(dir, name), name: name}
		f.size, err = f.eachData(func(int64) { f.data++ })
		files, total = append(files, f), total+f.data
		return err
	})
	return files, total, err
}

// eachData calls visit with the offset of each byte that is not zero, and returns the size of the file.
func (f file) eachData(visit func(offset int64)) (size int64, err error) {
	in, err := os.Open(f.path)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	for buffer := make([]byte, 1<<16); ; {
		n, err := in.Read(buffer)
		for i, b := range buffer[:n] {
			if b != 0 {
				visit(size + int64(i))
			}
		}
		if size += int64(n); errors.Is(err, io.EOF) {
			return size, nil
		} else if err != nil {
			return size, err
		}
	}
}

// offsets returns where the bytes with these ranks are. The ranks must rise.
func (f file) offsets(ranks []int64) (found []int64, err error) {
	rank := int64(0)
	_, err = f.eachData(func(offset int64) {
		if len(found) < len(ranks) && ranks[len(found)] == rank {
			found = append(found, offset)
		}
		rank++
	})
	if err == nil && len(found) < len(ranks) {
		err = fmt.Errorf("%s changes although its node is down", f.path)
	}
	return found, err
}

func (f file) shorten(rank int64) (Done, error) {
	at, err := f.offsets([]int64{rank})
	if err != nil {
		return Done{}, err
	}
	done := Done{File: f.name, Bytes: f.data - rank, Text: fmt.Sprintf("%s was cut from %d to %s", f.name, f.size, plural.Count(at[0], "byte"))}
	return done, f.change(func(out *os.File) error { return out.Truncate(at[0]) })
}

func (f file) flip(ranks []int64, random *rand.Rand) (Done, error) {
	offsets, err := f.offsets(ranks)
	if err != nil {
		return Done{}, err
	}
	var changes []string
	err = f.change(func(out *os.File) error {
		for _, at := range offsets {
			var old [1]byte
			if _, err := out.ReadAt(old[:], at); err != nil {
				return err
			}
			flipped := old[0] ^ 1<<random.IntN(8)
			if _, err := out.WriteAt([]byte{flipped}, at); err != nil {
				return err
			}
			changes = append(changes, fmt.Sprintf("byte %d from 0x%02x to 0x%02x", at, old[0], flipped))
		}
		return nil
	})
	return Done{File: f.name, Bytes: int64(len(changes)), Text: f.name + " changed: " + strings.Join(changes, ", ")}, err
}

// change lets edit write to the file, even if it is read-only. The file keeps its mode and its time, as it does on a bad disk.
func (f file) change(edit func(*os.File) error) error {
	info, err := os.Stat(f.path)
	if err != nil {
		return err
	}
	if err := os.Chmod(f.path, info.Mode()|0o200); err != nil {
		return err
	}
	out, err := os.OpenFile(f.path, os.O_RDWR, 0)
	if err == nil {
		err = errors.Join(edit(out), out.Close())
	}
	return errors.Join(err, os.Chmod(f.path, info.Mode()), os.Chtimes(f.path, info.ModTime(), info.ModTime()))
}
