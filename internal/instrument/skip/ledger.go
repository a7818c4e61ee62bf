package skip

import (
	"os"
	"sort"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The limits of a run. Only the part of a ledger that is used takes memory: 16 bytes for a jump.
const (
	mostJumps  = 1 << 23
	mostBoards = 256
)

// Ledger is the memory that a [Skipper] shares with all tracers.
type Ledger struct {
	boards [mostBoards]Board
	count  atomic.Int64
	jumps  [mostJumps]jump
}

// jump is a true time of the wall clock, and the offset from then on. All times in this package are nanoseconds.
type jump struct{ at, offset int64 }

// Seat tells a tracer where its board is.
type Seat struct {
	Path  string
	Board int
}

// Take maps the ledger for as long as the process lives.
func (s Seat) Take() (*Ledger, *Board, error) {
	l, err := mapFile[Ledger](s.Path)
	if err != nil {
		return nil, nil, err
	}
	return l, &l.boards[s.Board], nil
}

// OffsetAt returns how much had been skipped at a true time of the wall clock.
func (l *Ledger) OffsetAt(wall int64) int64 {
	i := sort.Search(int(l.count.Load()), func(i int) bool { return l.jumps[i].at > wall })
	if i == 0 {
		return 0
	}
	return l.jumps[i-1].offset
}

// add returns false if the ledger is full.
func (l *Ledger) add(j jump) bool {
	n := l.count.Load()
	if n < mostJumps {
		l.jumps[n] = j
		l.count.Add(1)
	}
	return n < mostJumps
}

// mapFile maps the beginning of a file.
func mapFile[T any](path string) (value *T, _ error) {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	memory, err := unix.MmapPtr(int(file.Fd()), 0, nil, unsafe.Sizeof(*value), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	if err != nil {
		return nil, &os.PathError{Op: "map", Path: path, Err: err}
	}
	return (*T)(memory), nil
}

func unmap[T any](value *T) error {
	return unix.MunmapPtr(unsafe.Pointer(value), unsafe.Sizeof(*value))
}
