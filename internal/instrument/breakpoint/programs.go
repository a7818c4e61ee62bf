//go:build linux && amd64

package breakpoint

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/reexec"
	"whitewater/internal/instrument/symbols"
	"whitewater/internal/instrument/tracer"
)

const int3 = 0xcc

// program is an executable file or a shared library.
type program struct {
	name      string
	functions []symbols.Function
	sites     map[uint64]*site // by offset: wherever a breakpoint has ever been
	covered   []*site
}

// fileID tells programs apart.
type fileID struct {
	device, inode uint64
	path          string
}

// site is a place for a breakpoint, in all processes that run its program.
type site struct {
	symbols.Place
	program  *program
	function *symbols.Function

	holds            []*hold
	watched, reached bool // the next call is noted; one has been
}

func (p *program) site(f *symbols.Function, at symbols.Place) *site {
	if p.sites[at.Offset] == nil {
		p.sites[at.Offset] = &site{Place: at, program: p, function: f}
	}
	return p.sites[at.Offset]
}

func (s *site) needed() bool { return s.watched || len(s.holds) > 0 }

// mapping is code of a program in the memory of a process.
type mapping struct {
	program  *program
	from, to uint64
	base     uint64 // the address of the file's offset 0
	library  bool
}

func (m mapping) has(address uint64) bool { return m.from <= address && address < m.to }

// write sets or removes a breakpoint, if the site is in this mapping.
func (m mapping) write(p *tracer.Process, s *site, set bool) error {
	address, value := m.base+s.Offset, []byte{s.Byte}
	if m.program != s.program || !m.has(address) {
		return nil
	}
	if m.library { // it may have been unloaded
		if now := []byte{0}; p.Read(address, now) != nil || now[0] != int3 && now[0] != s.Byte {
			return nil
		}
	}
	if set {
		value[0] = int3
	}
	return p.Write(address, value)
}

// update sets or removes a breakpoint in all processes.
func (t *tool) update(s *site) {
	for p, mappings := range t.processes {
		for _, m := range mappings {
			_ = m.write(p, s, s.needed()) // fails if the process is ending
		}
	}
}

// scan finds the program of a process, and perhaps its libraries.
func (t *tool) scan(p *tracer.Process, libraries bool) {
	proc, err := procfs.NewProc(p.ID)
	if err != nil {
		return
	}
	if words, _ := proc.CmdLine(); len(words) > 0 && words[0] == reexec.Self && isHarness(p.ID) { // on its way into an image
		return
	}
	executable, _ := proc.Executable()
	regions, _ := proc.ProcMaps() // none if the process is ending
	for _, r := range regions {
		m := mapping{from: uint64(r.StartAddr), to: uint64(r.EndAddr), base: uint64(r.StartAddr) - uint64(r.Offset)}
		m.library = r.Pathname != strings.Join(strings.Fields(executable), " ") // as ProcMaps writes it
		if !r.Perms.Execute || r.Perms.Shared || r.Inode == 0 || m.library && !libraries || p.Read(m.from, []byte{0}) != nil {
			continue // the read fails if these are already the regions of its next program
		}
		path := fmt.Sprintf("/proc/%d/exe", p.ID)
		if m.library {
			path = fmt.Sprintf("/proc/%d/root%s", p.ID, r.Pathname)
		}
		if m.program = t.load(fileID{r.Dev, r.Inode, r.Pathname}, path, p, m); m.program != nil && !slices.Contains(t.processes[p], m) {
			t.processes[p] = append(slices.Clip(t.processes[p]), m)
		}
	}
}

func isHarness(pid int) bool {
	own, ownErr := os.Stat(reexec.Self)
	other, err := os.Stat(fmt.Sprintf("/proc/%d/exe", pid))
	return ownErr == nil && err == nil && os.SameFile(own, other)
}

// load reads the functions of a file, once.
func (t *tool) load(id fileID, path string, in *tracer.Process, m mapping) *program {
	if p := t.programs[id]; p != nil {
		return p
	}
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	if in.Read(m.from, []byte{0}) != nil { // after an exec, the path has led to another file
		return nil
	}
	functions, _ := symbols.Read(file) // lookUp says that it has none
	functions = slices.DeleteFunc(functions, func(f symbols.Function) bool { return f.Entry.Byte == int3 })
	p := &program{name: filepath.Base(id.path), functions: functions, sites: map[uint64]*site{}}
	if t.programs[id] = p; t.covering && !m.library {
		p.cover()
	}
	for _, h := range t.holds {
		h.aim(p)
	}
	return p
}

func (t *tool) lookUp(name string) error {
	var all []symbols.Function
	for _, p := range t.programs {
		all = append(all, p.functions...)
	}
	if len(symbols.Named(all, name)) > 0 {
		return nil
	}
	advice := "an inlined function has no entry, stripped C, C++ and Rust name only what they export, and scripts and Java name nothing"
	if similar := symbols.Similar(all, name); len(similar) > 0 {
		advice = "did you mean " + strings.Join(similar, " or ") + "? If not, it may be inlined or stripped"
	}
	return fmt.Errorf("no function %q: %s", name, advice)
}
