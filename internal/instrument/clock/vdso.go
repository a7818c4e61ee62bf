//go:build linux && amd64

package clock

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"unsafe"

	"whitewater/internal/instrument/tracer"
)

// links is what the vDSO of one process knows about that process.
type links struct {
	page                 uint64
	clockGettime, getcpu uint64 // those of the kernel's vDSO
	ownClockGettime      uint64
	guest                uint64 // 1: its reads do not show that the node has met a fault
	sources              [clockIDs]int64
	asked                [clockIDs]int64 // the clock to read: the source, or its coarse form
	ahead                namespace
}

// Numbers that mark places in the machine code.
const (
	linksMark = 0x1122334455667788
	endMark   = 0x0b0f0b0f0b0f0b0f // undefined instructions
)

// The vDSO is one page: the tables of ELF, the links, and the code.
const (
	linksAt   = 1024
	codeAt    = 2048
	syscallAt = pageSize - 2 // an instruction for [tracer.Thread.Borrow]
)

func entryPoints() (clockGettime, gettimeofday, time, getcpu *byte)

// machineCode returns a copy of an assembly function, for links at an address.
func machineCode(entry *byte, links uint64) []byte {
	end, size := encode(uint64(endMark)), 0
	for !bytes.HasSuffix(unsafe.Slice(entry, size), end) {
		size++
	}
	return bytes.ReplaceAll(unsafe.Slice(entry, size), encode(uint64(linksMark)), encode(links))
}

// vdso returns the replacement vDSO for an address. For a function that it lacks, programs make a system call.
func vdso(address uint64, l links) []byte {
	var code []byte
	export := func(name string, entry *byte) symbol {
		start := len(code)
		code = append(code, machineCode(entry, address+linksAt)...)
		return symbol{"__vdso_" + name, uint64(codeAt + start), uint64(len(code) - start)}
	}
	clockGettime, gettimeofday, time, getcpu := entryPoints()
	symbols := [exports]symbol{export("clock_gettime", clockGettime), export("gettimeofday", gettimeofday), export("time", time), export("getcpu", getcpu)}
	l.ownClockGettime = address + symbols[0].at
	for c := range clockIDs {
		l.sources[c], l.asked[c] = int64(c.source()), int64(c.source())
		if c.isCoarse() {
			l.asked[c] = int64(c)
		}
	}
	image := make([]byte, pageSize)
	copy(image, sharedObject(symbols))
	copy(image[linksAt:], encode(l))
	copy(image[codeAt:], code)
	copy(image[syscallAt:], tracer.SyscallInstruction)
	return image
}

// kernelVDSO describes the kernel's vDSO, which is the same in each process. Addresses count from its start.
type kernelVDSO struct{ clockGettime, getcpu, size uint64 }

func readKernelVDSO(image io.ReaderAt) (k kernelVDSO, err error) {
	file, err := elf.NewFile(image)
	if err != nil {
		return k, fmt.Errorf("read the kernel's vDSO: %w", err)
	}
	var start uint64
	for _, p := range file.Progs {
		if p.Type == elf.PT_LOAD {
			start, k.size = p.Vaddr, p.Memsz
		}
	}
	symbols, err := file.DynamicSymbols()
	for _, s := range symbols {
		switch s.Name {
		case "__vdso_clock_gettime":
			k.clockGettime = s.Value - start
		case "__vdso_getcpu":
			k.getcpu = s.Value - start
		}
	}
	if k.clockGettime == 0 || k.getcpu == 0 {
		return kernelVDSO{}, errors.Join(errors.New("the kernel's vDSO lacks clock_gettime or getcpu"), err)
	}
	return k, nil
}

// encode returns the bytes of a value that has a fixed size and no padding.
func encode(value any) []byte {
	data, err := binary.Append(nil, binary.LittleEndian, value)
	if err != nil {
		panic(err)
	}
	return data
}
