//go:build linux

package diskfault

import "golang.org/x/sys/unix"

const arch = unix.AUDIT_ARCH_X86_64

// oldCalls are the calls that take a path without a directory descriptor. Newer architectures do not have them.
var oldCalls = []call{
	{nr: unix.SYS_OPEN, when: []condition{{arg: 1, bits: unix.O_CREAT | unix.O_TRUNC}}, handle: func(s *session, n *notification) answer {
		return s.open(n, noDirectory, 0, n.args[1])
	}},
	{nr: unix.SYS_CREAT, handle: func(s *session, n *notification) answer {
		return s.open(n, noDirectory, 0, unix.O_CREAT|unix.O_TRUNC)
	}},
	{nr: unix.SYS_RENAME, handle: rename(noDirectory, 0, noDirectory, 1)},
	{nr: unix.SYS_UNLINK, handle: changeName(noDirectory, 0, (*Disk).remove)},
	{nr: unix.SYS_RMDIR, handle: changeName(noDirectory, 0, (*Disk).remove)},
	{nr: unix.SYS_MKDIR, handle: changeName(noDirectory, 0, (*Disk).create)},
	{nr: unix.SYS_LINK, handle: changeName(noDirectory, 1, (*Disk).create)},
	{nr: unix.SYS_SYMLINK, handle: changeName(noDirectory, 1, (*Disk).create)},
}
