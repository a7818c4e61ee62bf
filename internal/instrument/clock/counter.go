//go:build linux && amd64

package clock

import (
	"bytes"
	"debug/elf"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// The CPU's counter does not drift. A trap for it (PR_SET_TSC) would hit each call of the kernel's vDSO, and would remove a program's handler
// of SIGSEGV whenever that signal is blocked. So the tool searches the code. It leaves out shared libraries, because the loader and OpenSSL
// read the counter too, and not for the time.

// outrunsCounter reports whether the clock leaves the counter faster than NTP can make it on Linux: by a tenth, see adjtimex(2).
func (o *tool) outrunsCounter() bool {
	drift := o.page.setting(monotonic).drift
	return max(drift, -drift) > driftOf(1.1)
}

// fileVersion identifies the contents of a file.
type fileVersion struct {
	device, inode uint64
	changed       unix.Timespec
}

func (o *tool) searchCounters() {
	for p := range o.programs {
		o.searchCounter(p)
	}
}

// searchCounter reports a program that can read the counter while that matters.
func (o *tool) searchCounter(p *tracer.Process) {
	if !o.outrunsCounter() && !o.skips.active {
		return
	}
	link := fmt.Sprintf("/proc/%d/exe", p.ID)
	file, err := os.Open(link)
	if err != nil { // it has ended, or hides its code
		return
	}
	defer file.Close()
	var s unix.Stat_t
	_ = unix.Fstat(int(file.Fd()), &s) // it is open
	if v := (fileVersion{s.Dev, s.Ino, s.Ctim}); !o.searched[v] {
		o.searched[v] = true
		if path, _ := os.Readlink(link); programReadsCounter(file) && !hasPlainTimers(file) {
			o.loop.Differ(filepath.Base(path) + " can read the CPU's counter, which keeps real time")
		}
	}
}

// hasPlainTimers recognises Node.js and MariaDB. They read the counter and use io_uring, but for no timer.
func hasPlainTimers(file io.ReaderAt) bool {
	program, err := elf.NewFile(file)
	if err != nil {
		return false
	}
	libraries, _ := program.ImportedLibraries()                                                                  // none in a static program
	if slices.ContainsFunc(libraries, func(name string) bool { return strings.HasPrefix(name, "libnode.so") }) { // as distributions build it
		return true
	}
	exported, _ := program.DynamicSymbols() // none in a static program
	return slices.ContainsFunc(exported, func(s elf.Symbol) bool { return s.Name == "node_module_register" || s.Name == "my_timer_init" })
}

func programReadsCounter(file io.ReaderAt) bool {
	program, err := elf.NewFile(file)
	if err != nil {
		return false
	}
	const step = 1 << 16
	code := make([]byte, step+2*longestRead)
	for _, p := range program.Progs {
		for at, n := int64(0), len(code); p.Type == elf.PT_LOAD && p.Flags&elf.PF_X != 0 && n == len(code); at += step {
			if n, _ = p.ReadAt(code, at); readsCounter(code[:n], n < len(code)) {
				return true
			}
		}
	}
	return false
}

// Machine code. The two bytes of rdtsc often occur inside other instructions, so only the shift that joins the halves of its result tells.
const (
	rdtsc, rdtscp = "\x0f\x31", "\x0f\x01\xf9"
	shiftHalf     = "\x48\xc1\xe2\x20"                                 // shl $32, %rdx
	moveStarts    = "\x0f\x41\x44\x48\x49\x4c\x89"                     // first bytes of that shift, and of the moves and fences before it
	goProfiler    = shiftHalf + "\x48\x01\xd0\x48\x89\x44\x24\x08\xc3" // the end of runtime.cputicks, which every Go program has
	longestRead   = len(goProfiler)
)

// readsCounter searches a piece of code. Unless it is the last, it leaves its end to the next.
func readsCounter(code []byte, last bool) bool {
	for _, read := range [][]byte{[]byte(rdtsc), []byte(rdtscp)} {
		for _, rest, _ := bytes.Cut(code, read); len(rest) >= longestRead || last && len(rest) > 0; _, rest, _ = bytes.Cut(rest, read) {
			next := string(rest[:min(len(rest), longestRead)])
			if strings.Contains(moveStarts, next[:1]) && strings.Contains(next, shiftHalf) && next != goProfiler {
				return true
			}
		}
	}
	return false
}
