//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Offsets in struct seccomp_data.
const (
	offsetCall = 0
	offsetArch = 4
	offsetArgs = 16
)

// condition tests the low 32 bits of an argument.
type condition struct {
	arg  int
	bits uint32
	none bool // all bits must be 0; otherwise one of them must be 1
	same bool // the argument must equal bits; with none, it must differ
}

// firstX32 is the lowest number of a call of the x32 ABI.
const firstX32 = 0x40000000

// matches tests a rule as the filter does.
func (c call) matches(n *notification) bool {
	return c.nr == n.nr && !slices.ContainsFunc(c.when, func(c condition) bool {
		value := uint32(n.args[c.arg])
		return c.same && (value == c.bits) == c.none || !c.same && (value&c.bits == 0) != c.none
	})
}

// filter returns the program that the kernel runs before each system call. A call that matches no rule is allowed.
func filter(rules []call) []unix.SockFilter {
	load := func(offset uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: offset}
	}
	jump := func(how uint16, k uint32, yes, no int) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_K | how, K: k, Jt: uint8(yes), Jf: uint8(no)}
	}
	ret := func(action uint32) unix.SockFilter {
		return unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: action}
	}

	// Report all calls of another architecture or of the x32 ABI. They have other numbers, so the rules would miss them.
	program := []unix.SockFilter{
		load(offsetArch), jump(unix.BPF_JEQ, arch, 1, 0), ret(unix.SECCOMP_RET_USER_NOTIF),
		load(offsetCall), jump(unix.BPF_JGE, firstX32, 0, 1), ret(unix.SECCOMP_RET_USER_NOTIF),
	}
	for _, r := range rules {
		rest := 2*len(r.when) + 1 // instructions to skip if the call's number does not match
		program = append(program, load(offsetCall), jump(unix.BPF_JEQ, uint32(r.nr), 0, rest))
		for _, c := range r.when {
			rest -= 2
			program = append(program, load(offsetArgs+8*uint32(c.arg)))
			switch {
			case c.same && c.none:
				program = append(program, jump(unix.BPF_JEQ, c.bits, rest, 0))
			case c.same:
				program = append(program, jump(unix.BPF_JEQ, c.bits, 0, rest))
			case c.none:
				program = append(program, jump(unix.BPF_JSET, c.bits, rest, 0))
			default:
				program = append(program, jump(unix.BPF_JSET, c.bits, 0, rest))
			}
		}
		program = append(program, ret(unix.SECCOMP_RET_USER_NOTIF))
	}
	return append(program, ret(unix.SECCOMP_RET_ALLOW))
}

// install sets the filter for the calling thread, and for every thread and process that it starts. It returns the listener,
// which receives the notifications.
func install(program []unix.SockFilter) (listener int, err error) {
	prog := unix.SockFprog{Len: uint16(len(program)), Filter: &program[0]}
	// Without WAIT_KILLABLE_RECV a signal would interrupt an operation that we are working on, and the kernel would repeat it.
	flags := uintptr(unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV)
	fd, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(&prog)))
	if errno != 0 {
		return 0, errno
	}
	return int(fd), nil
}
