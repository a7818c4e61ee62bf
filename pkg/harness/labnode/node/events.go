package node

import (
	"crypto/rand"
	"encoding/json"
	"os"
	"sync"
	"syscall"
	"unsafe"
)

// events writes what the harness judges: the terms, roles and leaders of the node, and the commands that it applies. The lines have the
// format of raftnode's event log (docs/raftnode/metrics.md).
type events struct {
	node string
	inc  string

	mu   sync.Mutex // guards the fields below
	file *os.File
	seq  uint64
}

type event struct {
	Seq     uint64      `json:"seq"`
	Inc     string      `json:"inc"`
	Mono    int64       `json:"mono"`
	Node    string      `json:"node"`
	Term    int         `json:"term"`
	Event   string      `json:"event"`
	Role    string      `json:"role,omitempty"`
	Leader  string      `json:"leader,omitempty"`
	First   int         `json:"first,omitempty"`
	Last    int         `json:"last,omitempty"`
	Entries [][2]uint64 `json:"entries,omitempty"` // apply: term and checksum; the term is 0, as the lab does not report it
}

func openEvents(path, node string) (*events, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	return &events{node: node, inc: rand.Text()[:16], file: file}, err
}

// write appends an event to the file. Where possible, call it before others can see the event's effect.
func (l *events) write(e event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.seq++
	e.Seq, e.Inc, e.Mono, e.Node = l.seq, l.inc, monotonic(), l.node
	line, err := json.Marshal(e)
	if err == nil {
		_, err = l.file.Write(append(line, '\n'))
	}
	if err != nil {
		fail("write an event: %v", err)
	}
}

// monotonic returns CLOCK_MONOTONIC in nanoseconds, which all processes of a machine share.
func monotonic() int64 {
	const clockMonotonic = 1
	var now syscall.Timespec
	if _, _, errno := syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, clockMonotonic, uintptr(unsafe.Pointer(&now)), 0); errno != 0 {
		fail("read CLOCK_MONOTONIC: %v", errno)
	}
	return now.Nano()
}
