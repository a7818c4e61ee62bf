//go:build linux && (amd64 || arm64)

package disk

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// threadState returns the letter for the state of a thread, and the ticks that it has spent in its own code. The letter is 0 if it is gone.
func threadState(tid uint32) (state byte, userTime int64) {
	text := readStart(fmt.Sprintf("/proc/%d/task/%d/stat", tid, tid), make([]byte, 512))
	fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
	if len(fields) < 12 {
		return 0, 0
	}
	userTime, _ = strconv.ParseInt(fields[11], 10, 64) // the kernel wrote a number
	return fields[0][0], userTime
}

// waitsIn returns the call in which a thread waits; -1 for a page fault. ok is false if it runs, or if that is not known.
func waitsIn(tid uint32) (nr int32, ok bool) {
	_, err := fmt.Sscan(string(readStart(fmt.Sprintf("/proc/%d/syscall", tid), make([]byte, 16))), &nr)
	return nr, err == nil
}

// inCall reports whether a thread waits in a call of the same kind.
func inCall(n *notification) bool {
	nr, ok := waitsIn(n.tid)
	return ok && nr == n.nr
}

// waitsElsewhere reports whether a thread waits in another call. In vfork, it has the same state as in a wait for the disk.
func waitsElsewhere(n *notification) bool {
	nr, ok := waitsIn(n.tid)
	return ok && nr != n.nr
}

// table is a file in /proc with lines such as "Tgid: 17". It is empty if the thread has ended.
type table string

func tableOf(tid uint32, name string) table {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/%s", tid, tid, name))
	return "\n" + table(text)
}

func (t table) words(key string) []string {
	_, rest, _ := strings.Cut(string(t), "\n"+key+":")
	line, _, _ := strings.Cut(rest, "\n")
	return strings.Fields(line)
}

// number returns the last number in a line; 0 if there is none.
func (t table) number(key string, base int) (n uint64) {
	if words := t.words(key); len(words) > 0 {
		n, _ = strconv.ParseUint(words[len(words)-1], base, 64)
	}
	return n
}

// processOf returns the process that a thread belongs to; 0 if it has ended.
func processOf(tid uint32) uint32 { return uint32(tableOf(tid, "status").number("Tgid", 10)) }

// tracerOf returns the thread that traces another; 0 if none does.
func tracerOf(tid uint32) uint32 { return uint32(tableOf(tid, "status").number("TracerPid", 10)) }

// readCalls returns how many calls that read a thread has completed.
func readCalls(tid uint32) int64 { return int64(tableOf(tid, "io").number("syscr", 10)) }

// programOf returns the path of a thread's executable; "" if it cannot be read.
func programOf(tid uint32) string {
	path, _ := os.Readlink(fmt.Sprintf("/proc/%d/exe", tid))
	return path
}
