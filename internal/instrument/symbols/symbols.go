package symbols

import (
	"debug/elf"
	"errors"
	"io"
	"slices"
	"strings"
)

// Function is one copy of a function's code. Overloads and the instances of a generic function share a name.
type Function struct {
	Name    string
	Package string // or namespace, or module; "" in C
	Entry   Place
	Own     bool // it belongs neither to the language's library nor to one that nearly every program has
	Go      bool

	// Yield is the offset at which a Go function calls the scheduler, and Back is the jump from there to Entry. They are zero if it has no
	// such branch, or may run outside a goroutine.
	Yield uint64
	Back  Place
}

// Place is the beginning of an instruction.
type Place struct {
	Offset uint64 // in the file
	Byte   byte
}

// Read returns the functions of a program or a shared library.
func Read(r io.ReaderAt) ([]Function, error) {
	f, err := elf.NewFile(r)
	if err != nil {
		return nil, err
	}
	section := f.Section(".text")
	if f.Machine != elf.EM_X86_64 || f.Class != elf.ELFCLASS64 || section == nil {
		return nil, errors.New("it has no code for amd64")
	}
	text := code{address: section.Addr, offset: section.Offset}
	if text.bytes, err = section.Data(); err != nil {
		return nil, err
	}
	inGo := goFunctions(f, text)
	return append(inGo, nativeFunctions(f, text, inGo)...), nil
}

// code is the section with the instructions.
type code struct {
	address, offset uint64
	bytes           []byte
}

// between returns nil unless the section has all these addresses.
func (c code) between(from, to uint64) []byte {
	if from < c.address || to <= from || to-c.address > uint64(len(c.bytes)) {
		return nil
	}
	return c.bytes[from-c.address : to-c.address]
}

func (c code) place(address uint64) Place {
	return Place{address - c.address + c.offset, c.bytes[address-c.address]}
}

func hasPrefix(s string, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(s, p) })
}
