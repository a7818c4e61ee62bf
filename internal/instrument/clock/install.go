//go:build linux && amd64

package clock

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// scratchSize is the room for the arguments of the calls that install makes: a path, or the filter.
const scratchSize = 3 * pageSize

const codeSegment64 = 0x33

// watchWaits is all that a new program needs on a node with the true time: see [fragileRules] and [ptraceRules].
func (o *tool) watchWaits(t *tracer.Thread) {
	if r, err := t.Registers(); err == nil && r.Cs == codeSegment64 {
		_ = installFilter(t, o.rules, r.Rsp-pageSize) // without it, an interrupted wait that runs out is reported as a difference
	}
}

// install makes a program that has not yet run follow the clock.
func (o *tool) install(t *tracer.Thread) (*program, error) {
	r, err := t.Registers()
	if err != nil || r.Cs != codeSegment64 {
		return nil, errors.Join(err, errors.New("it is no 64-bit program"))
	}
	slot, kernel, err := findVDSO(t.Process, r.Rsp)
	if err == nil && o.kernel == (kernelVDSO{}) {
		o.kernel, err = readKernelVDSO(memoryFrom(t.Process, kernel))
	}
	if err != nil {
		return nil, err
	}
	// The tracer can write to it all the same.
	at, err := t.Syscall(unix.SYS_MMAP, 0, pageSize+scratchSize, unix.PROT_READ|unix.PROT_EXEC, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS, math.MaxUint64)
	if err != nil {
		return nil, os.NewSyscallError("mmap", err)
	}
	l := links{clockGettime: kernel + o.kernel.clockGettime, getcpu: kernel + o.kernel.getcpu, ahead: namespaceOf(t.ID)}
	if t.Process.Guest {
		l.guest = 1
	}
	if l.page, err = mapFile(t, o.config.File, at+pageSize); err != nil {
		return nil, &os.PathError{Op: "map", Path: o.config.File, Err: err}
	}
	if err := errors.Join(t.Process.Write(at, vdso(at, l)), installFilter(t, o.rules, at+pageSize)); err != nil {
		return nil, err
	}
	announce(t, kernel, at, at+pageSize)
	return &program{kernel, at, l.ahead}, t.Process.Write(slot, encode(at))
}

// announce puts the new vDSO into the kernel's own copy of the auxiliary vector, which libraries without libc read. The only call that
// lets an ordinary user do so also sets the bounds of the process's memory. A kernel without checkpoints lacks it.
func announce(t *tracer.Thread, old, address, scratch uint64) {
	vector, _ := os.ReadFile(fmt.Sprintf("/proc/%d/auxv", t.ID)) // both are empty if it was killed
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", t.ID))
	const firstAfterName, size, sameExecutable = 3, 13 * 8, math.MaxUint32 << 32
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	var bounds []uint64                                                        // struct prctl_mm_map
	for _, number := range []int{26, 27, 45, 46, 47, 47, 28, 48, 49, 50, 51} { // see proc_pid_stat(5); the heap is still empty
		if number-firstAfterName >= len(fields) {
			return
		}
		bound, _ := strconv.ParseUint(fields[number-firstAfterName], 10, 64) // the kernel rejects 0
		bounds = append(bounds, bound)
	}
	bounds = append(bounds, scratch+size, uint64(len(vector))|sameExecutable)
	if t.Process.Write(scratch, append(encode(bounds), bytes.Replace(vector, encode(old), encode(address), 1)...)) == nil {
		_, _ = t.Syscall(unix.SYS_PRCTL, unix.PR_SET_MM, unix.PR_SET_MM_MAP, scratch, size)
	}
}

// findVDSO returns where a new program's stack has the address of the vDSO, and that address. The stack has the number of arguments, two
// lists that end with 0 (arguments and environment), and then the pairs of the auxiliary vector.
func findVDSO(p *tracer.Process, stack uint64) (slot, address uint64, err error) {
	const wordSize, lastKey, vdsoKey = 8, 0, 33                              // AT_NULL, AT_SYSINFO_EHDR
	words := bufio.NewReaderSize(memoryFrom(p, stack+wordSize), 16*wordSize) // the vector goes on for longer than this reads ahead
	slot = stack
	next := func() (word uint64) {
		slot += wordSize
		err = errors.Join(err, binary.Read(words, binary.LittleEndian, &word))
		return word
	}
	for lists := 2; lists > 0; {
		if next() == 0 {
			lists--
		}
	}
	for key := next(); key != lastKey; key = next() {
		if address = next(); key == vdsoKey {
			return slot, address, err
		}
	}
	if err != nil {
		return 0, 0, fmt.Errorf("read its memory: %w", err)
	}
	return 0, 0, errors.New("the kernel gives it no vDSO")
}

// mapFile maps the first page of a file into a new program.
func mapFile(t *tracer.Thread, path string, scratch uint64) (address uint64, err error) {
	if err := t.Process.Write(scratch, []byte(path+"\x00")); err != nil {
		return 0, err
	}
	fd, err := t.Syscall(unix.SYS_OPEN, scratch, unix.O_RDWR)
	if err != nil {
		return 0, err
	}
	address, err = t.Syscall(unix.SYS_MMAP, 0, pageSize, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED, fd)
	_, closeErr := t.Syscall(unix.SYS_CLOSE, fd)
	return address, errors.Join(err, closeErr)
}

// memory is that of a process, as an [io.ReaderAt].
type memory struct{ process *tracer.Process }

func (m memory) ReadAt(to []byte, address int64) (int, error) {
	if err := m.process.Read(uint64(address), to); err != nil {
		return 0, err
	}
	return len(to), nil
}

func memoryFrom(p *tracer.Process, address uint64) *io.SectionReader {
	return io.NewSectionReader(memory{p}, int64(address), math.MaxInt32)
}

// namespace says by how many nanoseconds each source is ahead in a time namespace, compared with that of the tracer.
type namespace [clockIDs]int64

func namespaceOf(pid int) (n namespace) {
	for process, sign := range map[string]int64{strconv.Itoa(pid): 1, "self": -1} {
		offsets, _ := os.ReadFile("/proc/" + process + "/timens_offsets") // without the file there are no time namespaces
		for line := range strings.Lines(string(offsets)) {
			var name string
			var offset unix.Timespec
			_, _ = fmt.Sscan(line, &name, &offset.Sec, &offset.Nsec)
			for _, c := range map[string][]id{"monotonic": {monotonic, monotonicRaw}, "boottime": {boottime}}[name] {
				n[c] += sign * offset.Nano()
			}
		}
	}
	return n
}
