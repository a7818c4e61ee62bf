//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"

	"golang.org/x/sys/unix"
)

// The kernel cannot be told to carry out a call with other arguments. So this process makes a write that only partly fits on the disk, with
// copies of the program's descriptors. These share the positions and the flags.

// shortWrite writes the first bytes of a call to a copy of its descriptor. It returns how many it has written.
type shortWrite func(p *aioProcess, to int, length int64) (int, error)

// writeShort carries out the first bytes of a write. If a sandbox forbids that, the whole write fails.
func writeShort(n *notification, w writing, length int64) answer {
	p, err := openProcess(n.tid)
	if err != nil {
		return answer{errno: unix.ENOSPC}
	}
	defer p.close()
	to, err := p.borrow(uint32(n.args[w.to]))
	if err != nil {
		return answer{errno: unix.ENOSPC}
	}
	defer closeFD(to)
	count, err := w.short(p, to, length)
	if errno, failed := errors.AsType[unix.Errno](err); failed {
		return answer{errno: errno}
	}
	return answer{value: int64(count)}
}

// shortFromMemory is the shortWrite of write and its variants. parts are addresses in the program's memory.
func shortFromMemory(parts []span, offset int64, flags int) shortWrite {
	return func(p *aioProcess, to int, length int64) (int, error) {
		data, err := unix.Mmap(-1, 0, int(length), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS) // aligned for O_DIRECT
		if err != nil {
			return 0, unix.ENOSPC
		}
		defer func() { _ = unix.Munmap(data) }() // cannot fail for a whole mapping
		rest := data
		for _, part := range parts {
			count, err := p.memory.ReadAt(rest[:min(part.length(), int64(len(rest)))], part.start)
			if err != nil {
				return 0, unix.EFAULT
			}
			rest = rest[count:]
		}
		return unix.Pwritev2(to, [][]byte{data}, offset, flags&^unix.RWF_NOWAIT)
	}
}

// shortCopy is the shortWrite of the calls that copy between descriptors. Its parameters are the indexes of the call's arguments.
func shortCopy(n *notification, from, fromOffset, toOffset int) shortWrite {
	return func(p *aioProcess, to int, length int64) (int, error) {
		source, err := p.borrow(uint32(n.args[from]))
		if err != nil {
			return 0, err
		}
		defer closeFD(source)
		offsets := map[int]*int64{} // by argument; the kernel advances them
		for _, arg := range []int{fromOffset, toOffset} {
			if arg == noArgument || n.args[arg] == 0 {
				continue
			}
			if offsets[arg] = new(int64); !p.load(n.args[arg], offsets[arg]) {
				return 0, unix.EFAULT
			}
		}
		count, err := copyBytes(n.nr, source, offsets[fromOffset], to, offsets[toOffset], int(length))
		for arg, offset := range offsets {
			if !p.save(n.args[arg], offset) {
				return 0, unix.EFAULT
			}
		}
		return count, err
	}
}

func copyBytes(call int32, from int, fromOffset *int64, to int, toOffset *int64, length int) (int, error) {
	switch call {
	case unix.SYS_SENDFILE:
		return unix.Sendfile(to, from, fromOffset, length)
	case unix.SYS_SPLICE:
		count, err := unix.Splice(from, fromOffset, to, toOffset, length, unix.SPLICE_F_NONBLOCK)
		return int(count), err
	}
	return unix.CopyFileRange(from, fromOffset, to, toOffset, length, 0)
}

// inPipe returns how many bytes wait in the pipe of an argument; 0 if that is not known.
func inPipe(n *notification, arg int) int64 {
	p, err := openProcess(n.tid)
	if err != nil {
		return 0
	}
	defer p.close()
	pipe, err := p.borrow(uint32(n.args[arg]))
	if err != nil {
		return 0
	}
	defer closeFD(pipe)
	count, _ := unix.IoctlGetUint32(pipe, unix.TIOCINQ) // FIONREAD
	return int64(count)
}

// firstBytes returns the start of some buffers.
func firstBytes(buffers [][]byte, length int64) (first [][]byte) {
	for _, buffer := range buffers {
		buffer = buffer[:min(length, int64(len(buffer)))]
		first, length = append(first, buffer), length-int64(len(buffer))
	}
	return first
}
