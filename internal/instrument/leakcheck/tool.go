//go:build linux && amd64

package leakcheck

import (
	"bytes"
	"debug/elf"
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// ToolName is the name of the tool in a tracer.
const ToolName = "leaks"

type tool struct {
	tracer.Idle
	loop      *tracer.Loop
	sanitized map[executable]bool
}

type executable struct {
	device, inode uint64
	changed       unix.Timespec
}

// NewTool returns the tool that reports programs with LeakSanitizer.
func NewTool(l *tracer.Loop) tracer.Tool { return &tool{loop: l, sanitized: map[executable]bool{}} }

func (o *tool) Exec(t *tracer.Thread) {
	var st unix.Stat_t
	path := fmt.Sprintf("/proc/%d/exe", t.ID)
	if unix.Stat(path, &st) != nil {
		return
	}
	id := executable{st.Dev, st.Ino, st.Ctim}
	if _, known := o.sanitized[id]; !known {
		o.sanitized[id] = isSanitized(path)
	}
	if !o.sanitized[id] {
		return
	}
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/environ", t.ID))
	if _, killed := t.Registers(); err != nil || killed != nil {
		return
	}
	environment := strings.Split(string(text), "\x00")
	all := options(environment, "ASAN_OPTIONS=") + ":" + options(environment, variable) // the last setting counts
	if strings.HasPrefix(all[max(0, strings.LastIndex(all, "detect_leaks=")):], off) {
		o.loop.Note("LeakSanitizer was off, because clock faults and failpoints at functions need ptrace")
	} else {
		o.loop.Differ("LeakSanitizer cannot work under ptrace, and a program was started without " + variable + off)
	}
}

func isSanitized(path string) bool {
	f, err := elf.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	section := f.Section(".dynstr") // it names libraries and symbols; sanitizers need a dynamic program
	if section == nil {
		return false
	}
	names, _ := section.Data() // none in a damaged file
	return slices.ContainsFunc([]string{"libasan.so", "liblsan.so", "__asan_init", "__lsan_init"}, func(name string) bool {
		return bytes.Contains(names, []byte(name))
	}) || bytes.Contains(names, []byte("\x00malloc\x00")) && f.Section(".preinit_array") != nil && hasRuntime(f)
}

// hasRuntime finds a sanitizer that is linked into a program, which then need not export its names.
func hasRuntime(f *elf.File) bool {
	section := f.Section(".rodata")
	if section == nil {
		return false
	}
	constants, _ := section.Data() // none in a damaged file
	return bytes.Contains(constants, []byte("LSAN_OPTIONS\x00"))
}
