//go:build linux && amd64

package clock

import (
	"debug/elf"
	"unsafe"
)

// exports is the number of functions in the vDSO.
const exports = 4

// symbol is a function. Its address counts from the start of the vDSO.
type symbol struct {
	name     string
	at, size uint64
}

// tables are the parts of an ELF shared object that C libraries and runtimes need to find a function: see vdso(7). The names follow them.
// Symbol 0 stands for none.
type tables struct {
	header   elf.Header64
	segments [2]elf.Prog64
	dynamic  [10]elf.Dyn64
	symbols  [1 + exports]elf.Sym64
	hash     struct {
		buckets, symbols, first uint32
		next                    [1 + exports]uint32
	}
	versions  [2]version
	versionOf [1 + exports]uint16
}

// version is an Elf64_Verdef with its one Elf64_Verdaux.
type version struct {
	format, flags, index, names uint16
	hash, toName, toNext        uint32
	name, _                     uint32
}

// sharedObject returns the beginning of a shared object of one page, which exports functions as the kernel's vDSO does.
func sharedObject(symbols [exports]symbol) []byte {
	var t tables
	names := []byte{0}
	name := func(text string) uint32 {
		names = append(names, text+"\x00"...)
		return uint32(len(names) - len(text) - 1)
	}
	for i, text := range []string{"linux-vdso.so.1", "LINUX_2.6"} {
		t.versions[i] = version{format: 1, index: uint16(i + 1), names: 1, hash: elfHash(text), toName: uint32(unsafe.Offsetof(version{}.name)), name: name(text)}
	}
	t.versions[0].flags, t.versions[0].toNext = uint16(elf.VER_FLG_BASE), uint32(unsafe.Sizeof(version{}))
	t.hash.buckets, t.hash.symbols, t.hash.first = 1, 1+exports, exports // one chain, from the last symbol to the first
	for i, s := range symbols {
		const defined = 1 // any section but SHN_UNDEF
		t.symbols[i+1] = elf.Sym64{Name: name(s.name), Info: elf.ST_INFO(elf.STB_GLOBAL, elf.STT_FUNC), Shndx: defined, Value: s.at, Size: s.size}
		t.hash.next[i+1], t.versionOf[i+1] = uint32(i), t.versions[1].index
	}
	tag := func(tag elf.DynTag, value uintptr) elf.Dyn64 { return elf.Dyn64{Tag: int64(tag), Val: uint64(value)} }
	t.dynamic = [...]elf.Dyn64{
		tag(elf.DT_SONAME, uintptr(t.versions[0].name)),
		tag(elf.DT_HASH, unsafe.Offsetof(t.hash)),
		tag(elf.DT_SYMTAB, unsafe.Offsetof(t.symbols)), tag(elf.DT_SYMENT, elf.Sym64Size),
		tag(elf.DT_STRTAB, uintptr(len(encode(t)))), tag(elf.DT_STRSZ, uintptr(len(names))),
		tag(elf.DT_VERDEF, unsafe.Offsetof(t.versions)), tag(elf.DT_VERDEFNUM, uintptr(len(t.versions))),
		tag(elf.DT_VERSYM, unsafe.Offsetof(t.versionOf)),
		tag(elf.DT_NULL, 0),
	}
	at, size := uint64(unsafe.Offsetof(t.dynamic)), uint64(unsafe.Sizeof(t.dynamic))
	t.segments = [...]elf.Prog64{
		{Type: uint32(elf.PT_LOAD), Flags: uint32(elf.PF_R | elf.PF_X), Filesz: pageSize, Memsz: pageSize, Align: pageSize},
		{Type: uint32(elf.PT_DYNAMIC), Flags: uint32(elf.PF_R), Off: at, Vaddr: at, Paddr: at, Filesz: size, Memsz: size, Align: 8},
	}
	t.header = elf.Header64{
		Ident: [elf.EI_NIDENT]byte{0x7f, 'E', 'L', 'F', byte(elf.ELFCLASS64), byte(elf.ELFDATA2LSB), byte(elf.EV_CURRENT)},
		Type:  uint16(elf.ET_DYN), Machine: uint16(elf.EM_X86_64), Version: uint32(elf.EV_CURRENT), Ehsize: uint16(unsafe.Sizeof(t.header)),
		Phoff: uint64(unsafe.Offsetof(t.segments)), Phentsize: uint16(unsafe.Sizeof(t.segments[0])), Phnum: uint16(len(t.segments)),
	}
	return append(encode(t), names...)
}

// elfHash is the hash function of the System V ABI.
func elfHash(name string) (hash uint32) {
	for _, c := range []byte(name) {
		hash = hash<<4 + uint32(c)
		hash = (hash ^ hash>>24&0xf0) & 0x0fffffff
	}
	return hash
}
