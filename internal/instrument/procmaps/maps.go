package procmaps

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Mapping is a span of memory that shows a part of a file.
type Mapping struct {
	Start, End, Offset int64
	Shared, Writable   bool
	Device             string // as in "fd:01"
	Inode              uint64
	Path               string // as the process sees it
	Deleted            bool
}

// Read returns the mapped files of a process or a thread.
func Read(id int) ([]Mapping, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", id))
	var all []Mapping
	for line := range strings.Lines(string(text)) {
		if m, isFile := parse(strings.TrimSuffix(line, "\n")); isFile {
			all = append(all, m)
		}
	}
	return all, err
}

func parse(line string) (m Mapping, isFile bool) {
	at := strings.Index(line, " /")
	columns := strings.Fields(line[:max(at, 0)])
	if len(columns) != 5 {
		return m, false
	}
	number := func(text string, base int) uint64 {
		n, _ := strconv.ParseUint(text, base, 64) // the kernel has written it
		return n
	}
	start, end, _ := strings.Cut(columns[0], "-")
	m = Mapping{
		Start: int64(number(start, 16)), End: int64(number(end, 16)), Offset: int64(number(columns[2], 16)),
		Shared: strings.HasSuffix(columns[1], "s"), Writable: strings.Contains(columns[1], "w"), Device: columns[3], Inode: number(columns[4], 10),
	}
	m.Path, m.Deleted = strings.CutSuffix(line[at+1:], " (deleted)")
	return m, true
}
