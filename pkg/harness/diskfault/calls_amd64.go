//go:build linux

package diskfault

import "golang.org/x/sys/unix"

const arch = unix.AUDIT_ARCH_X86_64

const sysMkdir = unix.SYS_MKDIR

// oldCalls are the calls that take a path without a directory descriptor. Newer architectures do not have them.
var oldCalls = []call{
	{nr: unix.SYS_OPEN, when: []condition{{arg: 1, bits: unix.O_CREAT | unix.O_TRUNC}}, handle: func(s *session, n *notification) answer {
		return s.open(n, noArgument, 0, n.args[1])
	}},
	{nr: unix.SYS_CREAT, handle: func(s *session, n *notification) answer {
		return s.open(n, noArgument, 0, unix.O_CREAT|unix.O_TRUNC)
	}},
	{nr: unix.SYS_RENAME, handle: rename(noArgument, 0, noArgument, 1)},
	{nr: unix.SYS_UNLINK, handle: name(kindRemove, noArgument, 0)},
	{nr: unix.SYS_RMDIR, handle: name(kindRemove, noArgument, 0)},
	{nr: unix.SYS_MKDIR, handle: name(kindCreate, noArgument, 0)},
	{nr: unix.SYS_LINK, handle: link(noArgument, 0, noArgument, 1)},
	{nr: unix.SYS_SYMLINK, handle: name(kindCreate, noArgument, 1)},
	{nr: unix.SYS_MKNOD, handle: name(kindCreate, noArgument, 0)},
	{nr: unix.SYS_CHMOD, handle: setAttribute(noArgument, 0)},
}

// interruptedCall returns the call that a signal has interrupted in a traced thread, and a function that makes the kernel repeat it after
// the signal's handler.
func interruptedCall(tid int) (n notification, repeat func() error, ok bool) {
	const unlessHandled, always = 512, 513 // ERESTARTSYS and ERESTARTNOINTR, which only the kernel and a tracer see
	var r unix.PtraceRegs
	if unix.PtraceGetRegs(tid, &r) != nil || int64(r.Rax) != -unlessHandled {
		return n, nil, false
	}
	n = notification{tid: uint32(tid), nr: int32(r.Orig_rax), args: [6]uint64{r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9}}
	return n, func() error {
		r.Rax -= always - unlessHandled
		return unix.PtraceSetRegs(tid, &r)
	}, true
}

const canRepeat = true
