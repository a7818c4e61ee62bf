//go:build linux

package disk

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
