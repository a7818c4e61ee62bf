//go:build linux && amd64

package clock

import (
	"errors"
	"math"
	"os"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// The filter answers a call for a clock that does not exist with an error of its own. So the tool can tell that a program has inherited it.
const (
	probeClock = 0x7768_6974
	probeError = unix.EALREADY
)

// installFilter makes the calls of the rules stop at the tracer.
func installFilter(t *tracer.Thread, rules []rule, scratch uint64) error {
	if _, err := t.Syscall(unix.SYS_CLOCK_GETRES, probeClock); errors.Is(err, probeError) {
		return nil
	}
	program := filter(rules)
	header := encode([]uint64{uint64(len(program)), scratch + unix.SizeofSockFprog})
	if err := t.Process.Write(scratch, append(header, encode(program)...)); err != nil {
		return err
	}
	_, err := t.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, scratch)
	if errors.Is(err, unix.EACCES) { // an ordinary user must first give up set-user-ID programs
		if _, err = t.Syscall(unix.SYS_PRCTL, unix.PR_SET_NO_NEW_PRIVS, 1); err == nil {
			_, err = t.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, scratch)
		}
	}
	return os.NewSyscallError("seccomp", err)
}

// Instructions of BPF, and offsets in struct seccomp_data.
const (
	bpfLoad   = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS
	bpfAnd    = unix.BPF_ALU | unix.BPF_AND | unix.BPF_K
	bpfEqual  = unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
	bpfReturn = unix.BPF_RET | unix.BPF_K

	numberAt, archAt, argsAt = 0, 4, 16
)

func filter(rules []rule) []unix.SockFilter {
	allow := unix.SockFilter{Code: bpfReturn, K: unix.SECCOMP_RET_ALLOW}
	program := []unix.SockFilter{{Code: bpfLoad, K: archAt}, {Code: bpfEqual, K: unix.AUDIT_ARCH_X86_64, Jt: 1}, allow}
	for _, r := range rules {
		program = append(program, r.compile(unix.SECCOMP_RET_TRACE)...)
	}
	probe := rule{number: unix.SYS_CLOCK_GETRES, tests: []test{equals(0, probeClock)}}
	return append(append(program, probe.compile(unix.SECCOMP_RET_ERRNO|uint32(probeError))...), allow)
}

// compile returns instructions that end with the action if the rule matches, and otherwise go on behind themselves.
func (r rule) compile(action uint32) []unix.SockFilter {
	const behind = math.MaxUint8
	code := []unix.SockFilter{{Code: bpfLoad, K: numberAt}, {Code: bpfEqual, K: uint32(r.number), Jf: behind}}
	for _, t := range r.tests {
		low := uint32(argsAt + 8*t.arg)
		step := []unix.SockFilter{{Code: bpfLoad, K: low}, {Code: bpfAnd, K: t.mask}, {Code: bpfEqual, K: t.value, Jf: behind}}
		if t.not {
			step[2].Jt, step[2].Jf = behind, 0
		} else if t.mask == 0 {
			step = []unix.SockFilter{{Code: bpfLoad, K: low}, {Code: bpfEqual, Jf: 2}, {Code: bpfLoad, K: low + 4}, {Code: bpfEqual, Jt: behind}}
		}
		code = append(code, step...)
	}
	for i := range code {
		rest := uint8(len(code) - i)
		code[i].Jt, code[i].Jf = min(code[i].Jt, rest), min(code[i].Jf, rest)
	}
	return append(code, unix.SockFilter{Code: bpfReturn, K: action})
}
