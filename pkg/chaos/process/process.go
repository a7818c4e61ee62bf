package process

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
	"time"

	"whitewater/internal/base/plural"
)

var (
	// ErrUnsupported is returned on systems other than Linux.
	ErrUnsupported = errors.New("finding the process behind a connection needs Linux")
	// ErrNotFound is returned when no process with this id runs, or when the socket's owner is gone or hidden from this user.
	ErrNotFound = errors.New("process not found")
)

// Process is a process of this machine. Two processes that get the same PID one after the other differ in Start.
type Process struct {
	PID     int
	Command string // the first 15 bytes of the program's name
	Start   uint64 // clock ticks between the boot of the machine and the start of the process
	Of      string // in a Table: the name that NameOf gives instead of the process's own; "": none

	parent, group int // the PIDs of the parent and of the process group's leader
}

// Is reports whether p and q are the same process.
func (p Process) Is(q Process) bool { return p.PID == q.PID && p.Start == q.Start }

// ticksPerSecond is the unit of times in /proc. It is the same on every architecture that Go supports.
const ticksPerSecond = 100

func ticks(n uint64) time.Duration { return time.Duration(n) * time.Second / ticksPerSecond }

// The fields of /proc/PID/stat after the program's name.
const (
	statParent = 1
	statGroup  = 2
	statStart  = 19
)

// parseStat reads the text of /proc/PID/stat. The name of the program is in parentheses, and can contain any character.
func parseStat(text []byte) (Process, error) {
	open, end := bytes.IndexByte(text, '('), bytes.LastIndexByte(text, ')')
	if open < 1 || end < open {
		return Process{}, fmt.Errorf("stat of a process: %.80q has no name in parentheses", text)
	}
	fields := bytes.Fields(text[end+1:])
	if len(fields) <= statStart {
		return Process{}, fmt.Errorf("stat of a process: %.80q has only %s", text, plural.Count(len(fields), "field"))
	}
	p := Process{Command: string(text[open+1 : end])}
	var errs [4]error
	p.PID, errs[0] = strconv.Atoi(string(text[:open-1]))
	p.parent, errs[1] = strconv.Atoi(string(fields[statParent]))
	p.group, errs[2] = strconv.Atoi(string(fields[statGroup]))
	p.Start, errs[3] = strconv.ParseUint(string(fields[statStart]), 10, 64)
	return p, errors.Join(errs[:]...)
}

// parseSocket returns the inode in the target of a /proc/PID/fd link, such as "socket:[4711]". ok is false for other files.
func parseSocket(target []byte) (inode uint32, ok bool) {
	rest, isSocket := bytes.CutPrefix(target, []byte("socket:["))
	number, closed := bytes.CutSuffix(rest, []byte("]"))
	if !isSocket || !closed {
		return 0, false
	}
	n, err := strconv.ParseUint(string(number), 10, 32)
	return uint32(n), err == nil
}
