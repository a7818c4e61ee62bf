package symbols

import (
	"bytes"
	"debug/elf"
	"debug/gosym"
	"encoding/binary"
	"slices"
	"strings"
)

func goFunctions(f *elf.File, text code) []Function {
	lines := lineTable(f)
	if lines == nil {
		return nil
	}
	table, err := gosym.NewTable(nil, lines)
	if err != nil {
		return nil
	}
	var morestack []uint64
	for _, fn := range table.Funcs {
		if fn.Name == "runtime.morestack" || fn.Name == "runtime.morestack_noctxt" {
			morestack = append(morestack, fn.Entry)
		}
	}
	all := make([]Function, 0, len(table.Funcs))
	for _, fn := range table.Funcs {
		body := text.between(fn.Entry, fn.End)
		if body == nil {
			continue
		}
		found := Function{Name: withoutTypes(fn.Name), Package: packageOf(fn.Name), Entry: text.place(fn.Entry), Go: true}
		if !isStandard(found.Package) { // the runtime calls some of those on its own stack
			if yield, back := yieldBranch(body, fn.Entry, morestack); back != 0 {
				found.Yield, found.Back = text.place(yield).Offset, text.place(back)
			}
			if !isCommon(found.Package) && !strings.Contains(fn.Name, ".deferwrap") && !strings.Contains(fn.Name, ".gowrap") {
				file, _, _ := table.PCToLine(fn.Entry)
				found.Own = strings.HasSuffix(file, ".go") && !strings.Contains(file, ".pb.") // no wrapper, assembly or protocol buffer
			}
		}
		all = append(all, found)
	}
	return all
}

// withoutTypes writes the name of a generic function as a stack trace does.
func withoutTypes(name string) string {
	if from, to := strings.IndexByte(name, '['), strings.LastIndexByte(name, ']'); 0 <= from && from < to {
		return name[:from] + "[...]" + name[to+1:]
	}
	return name
}

// packageOf returns "" for a function that the compiler has made. Before Go 1.20, gosym takes go.etcd.io/raft.Step for one.
func packageOf(name string) string {
	if end := strings.IndexAny(name, "[( "); end >= 0 {
		name = name[:end]
	}
	folder := strings.LastIndexByte(name, '/') + 1
	dot := strings.IndexByte(name[folder:], '.')
	if dot < 0 || hasPrefix(name, "type:", "type..", "go:") {
		return ""
	}
	return name[:folder+dot]
}

func isStandard(pkg string) bool {
	const folders = " archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go hash " +
		"html image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort strconv strings sync " +
		"syscall testing text time unicode unique vendor weak "
	first, _, _ := strings.Cut(pkg, "/")
	return pkg == "" || !strings.Contains(first, ".") && strings.Contains(folders, " "+first+" ")
}

// isCommon reports whether a package is one of the usual ones for transport, logs, metrics and flags.
func isCommon(pkg string) bool {
	return hasPrefix(pkg, "golang.org/", "google.golang.org/", "go.uber.org/", "go.opentelemetry.io/", "gopkg.in/yaml", "go.yaml.in/",
		"github.com/golang/", "github.com/gogo/", "github.com/grpc-ecosystem/", "github.com/spf13/", "github.com/sirupsen/",
		"github.com/prometheus/client_", "github.com/prometheus/common", "github.com/prometheus/procfs") ||
		strings.Contains(pkg, "/go-metrics")
}

// lineTable finds the table of Go 1.18 and later. In a position-independent program it may have no section of its own.
func lineTable(f *elf.File) *gosym.LineTable {
	if f.Section(".noptrdata") == nil {
		return nil
	}
	const headerSize, namesField = 72, 32
	for _, name := range []string{".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro"} {
		data, address := contents(f, name)
		for at := 0; at+headerSize <= len(data); at += 8 {
			if word(data, at)|1 != 0x08010000_fffffff1 { // the magic number, and the sizes of an instruction and a pointer
				continue
			}
			header := address + uint64(at)
			if start := textStart(f, header, header+word(data, at+namesField)); start != 0 {
				return gosym.NewLineTable(data[at:], start)
			}
		}
	}
	if data, _ := contents(f, ".gopclntab"); len(data) > 0 && data[0]|1 == 0xfb && f.Type == elf.ET_EXEC { // older tables have whole addresses
		return gosym.NewLineTable(data, 0)
	}
	return nil
}

// textStart returns the address from which the table counts; 0 if it is not certain. With cgo, that is not the beginning of the code. It
// stands in the runtime's moduledata, which begins with pointers to the table's header and names.
func textStart(f *elf.File, header, names uint64) uint64 {
	const leastField, textField = 160, 176
	for _, name := range []string{".go.module", ".noptrdata"} {
		data, address := contents(f, name)
		relocate(f, data, address)
		for at := 0; at+textField+8 <= len(data); at += 8 {
			if word(data, at) == header && word(data, at+8) == names && word(data, at+leastField)-word(data, at+textField) < 4096 {
				return word(data, at+textField)
			}
		}
	}
	return 0
}

// relocate fills in the pointers that a linker has left to the loader.
func relocate(f *elf.File, data []byte, address uint64) {
	const entrySize = 24
	for _, name := range []string{".rela", ".rela.dyn"} {
		for table, _ := contents(f, name); len(table) >= entrySize; table = table[entrySize:] {
			if at := word(table, 0) - address; at < uint64(len(data)) && word(table, 8) == uint64(elf.R_X86_64_RELATIVE) {
				copy(data[at:], table[16:entrySize])
			}
		}
	}
}

func contents(f *elf.File, section string) (data []byte, address uint64) {
	s := f.Section(section)
	if s == nil {
		return nil, 0
	}
	data, _ = s.Data() // none if the file is damaged
	return data, s.Addr
}

func word(data []byte, at int) uint64 { return binary.LittleEndian.Uint64(data[at:]) }

// yieldBranch returns the addresses for [Function.Yield] and [Function.Back], if a function has just this form:
//
//	entry: CMP SP or R12, 16(R14)
//	       JBE yield
//	       …
//	yield: save the arguments; CALL morestack; load them
//	back:  JMP entry
func yieldBranch(body []byte, entry uint64, morestack []uint64) (yield, back uint64) {
	const compare, longestPrologue = "\x3b\x66\x10", 32
	head := body[:min(len(body), longestPrologue)]
	at := bytes.Index(head, []byte(compare))
	if at < 0 || !hasPrefix(string(head), "\x49"+compare, "\x4c\x8d\x64\x24", "\x4c\x8d\xa4\x24", "\x49\x89\xe4") { // CMP, or R12 from SP
		return 0, 0
	}
	branch, ok := target(body, at+len(compare), "\x76", "\x0f\x86")
	called := false
	for at = branch; ok && 0 < at && at < len(body); at++ {
		if to, calls := target(body, at, "", "\xe8"); calls && slices.Contains(morestack, entry+uint64(to)) {
			called, at = true, at+4
		} else if to, jumps := target(body, at, "\xeb", "\xe9"); called && jumps && to == 0 {
			return entry + uint64(branch), entry + uint64(at)
		}
	}
	return 0, 0
}

// target returns where an instruction leads, if it has the opcode for a distance of one byte, or that for four.
func target(body []byte, at int, short, long string) (to int, ok bool) {
	switch end := at + len(long) + 4; {
	case at+2 <= len(body) && string(body[at:at+1]) == short:
		return at + 2 + int(int8(body[at+1])), true
	case end <= len(body) && string(body[at:end-4]) == long:
		return end + int(int32(binary.LittleEndian.Uint32(body[end-4:]))), true
	}
	return 0, false
}
