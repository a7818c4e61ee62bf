//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"

	"golang.org/x/sys/unix"
)

// call is a system call that the filter intercepts.
type call struct {
	nr     int32
	when   []condition // all must hold
	handle handler
	free   bool // it has no effect on files, so no failpoint holds it
}

type handler func(*session, *notification) answer

// The conditions under which a call matters.
var (
	createsOrTruncates = []condition{{arg: 2, bits: unix.O_CREAT | unix.O_TRUNC}}
	sharedFileMapping  = []condition{{arg: 3, bits: unix.MAP_SHARED}, {arg: 3, bits: unix.MAP_ANONYMOUS, none: true}}
	allowsWriting      = []condition{{arg: 2, bits: unix.PROT_WRITE}}
	waitsForDisk       = []condition{{arg: 2, bits: unix.MS_SYNC}}
)

// Requests of ioctl that package unix has no names for.
const (
	ext4MoveExtents  = 0xc028660f
	xfsExchangeRange = 0x40285881
	xfsCommitRange   = 0x40585883
)

func is(arg int, value uint32) []condition { return []condition{{arg: arg, bits: value, same: true}} }
func request(number uint32) []condition    { return is(1, number) }

// intercepts lists the intercepted calls, the most frequent first. sync_file_range and msync without MS_SYNC are absent, because they
// promise nothing.
var intercepts = slices.Concat([]call{
	{nr: unix.SYS_WRITE, handle: write},
	{nr: unix.SYS_PWRITE64, handle: write},
	{nr: unix.SYS_WRITEV, handle: write},
	{nr: unix.SYS_PWRITEV, handle: write},
	{nr: unix.SYS_PWRITEV2, handle: write},
	{nr: unix.SYS_SENDFILE, handle: copyInto(1, 2, 0, noArgument, 3)},
	{nr: unix.SYS_SPLICE, handle: copyInto(0, 1, 2, 3, 4)},
	{nr: unix.SYS_COPY_FILE_RANGE, handle: copyInto(0, 1, 2, 3, 4)},
	{nr: unix.SYS_FTRUNCATE, handle: ftruncate},
	{nr: unix.SYS_TRUNCATE, handle: truncate},
	{nr: unix.SYS_FALLOCATE, handle: fallocate},
	{nr: unix.SYS_IOCTL, when: request(unix.FICLONE), handle: clone},
	{nr: unix.SYS_IOCTL, when: request(unix.FICLONERANGE), handle: clone},
	{nr: unix.SYS_IOCTL, when: request(ext4MoveExtents), handle: swapBlocks},
	{nr: unix.SYS_IOCTL, when: request(xfsExchangeRange), handle: swapBlocks},
	{nr: unix.SYS_IOCTL, when: request(xfsCommitRange), handle: swapBlocks},
	{nr: unix.SYS_MMAP, when: sharedFileMapping, handle: mapShared},
	{nr: unix.SYS_MPROTECT, when: allowsWriting, handle: protect},
	{nr: unix.SYS_PKEY_MPROTECT, when: allowsWriting, handle: protect},
	{nr: unix.SYS_IO_SUBMIT, handle: onContext(ioSubmit)},
	{nr: unix.SYS_IO_GETEVENTS, handle: onContext(ioGetEvents)},
	{nr: unix.SYS_IO_PGETEVENTS, handle: onContext(ioGetEvents)},
	{nr: unix.SYS_IO_DESTROY, handle: onContext(ioDestroy)},
	{nr: unix.SYS_IO_SETUP, handle: ioSetup},
	{nr: unix.SYS_IO_URING_SETUP, handle: absent("io_uring_setup")},
	{nr: unix.SYS_CONNECT, handle: connect},
	{nr: unix.SYS_RT_SIGACTION, when: setsAction(), handle: setAction},
	{nr: unix.SYS_PTRACE, when: is(0, unix.PTRACE_TRACEME), handle: trace, free: true},
	{nr: unix.SYS_PTRACE, when: is(0, unix.PTRACE_ATTACH), handle: trace, free: true},
	{nr: unix.SYS_PTRACE, when: is(0, unix.PTRACE_SEIZE), handle: trace, free: true},
	{nr: unix.SYS_EXECVE, handle: execute(noArgument, 0), free: true},
	{nr: unix.SYS_EXECVEAT, handle: execute(0, 1), free: true},
	{nr: unix.SYS_FCNTL, when: append(is(1, unix.F_SETLEASE), is(2, unix.F_WRLCK)...), handle: setLease, free: true},
	{nr: unix.SYS_SECCOMP, when: []condition{{arg: 1, bits: unix.SECCOMP_FILTER_FLAG_NEW_LISTENER}}, handle: addListener, free: true},
	{nr: unix.SYS_INOTIFY_ADD_WATCH, when: []condition{{arg: 2, bits: readEvents | unix.IN_DELETE_SELF}}, handle: addWatch, free: true},

	{nr: unix.SYS_FSYNC, handle: syncFile},
	{nr: unix.SYS_FDATASYNC, handle: syncFile},
	{nr: unix.SYS_MSYNC, when: waitsForDisk, handle: syncMapping},
	{nr: unix.SYS_SYNCFS, handle: syncAll},
	{nr: unix.SYS_SYNC, handle: syncAll},
	{nr: unix.SYS_UMOUNT2, when: []condition{{arg: 1, bits: unix.MNT_DETACH, none: true}}, handle: unmount},

	{nr: unix.SYS_OPENAT, when: createsOrTruncates, handle: func(s *session, n *notification) answer { return s.open(n, 0, 1, n.args[2]) }},
	{nr: unix.SYS_OPENAT2, handle: openat2},
	{nr: unix.SYS_RENAMEAT2, handle: rename(0, 1, 2, 3)},
	{nr: unix.SYS_RENAMEAT, handle: rename(0, 1, 2, 3)},
	{nr: unix.SYS_UNLINKAT, handle: name(kindRemove, 0, 1)},
	{nr: unix.SYS_MKDIRAT, handle: name(kindCreate, 0, 1)},
	{nr: unix.SYS_MKNODAT, handle: name(kindCreate, 0, 1)},
	{nr: unix.SYS_LINKAT, handle: link(0, 1, 2, 3)},
	{nr: unix.SYS_SYMLINKAT, handle: name(kindCreate, 1, 2)},

	{nr: unix.SYS_FCHMOD, handle: setAttribute(0, noArgument)},
	{nr: unix.SYS_FCHMODAT, handle: setAttribute(0, 1)},
	{nr: unix.SYS_FCHMODAT2, handle: setAttribute(0, 1)},
	{nr: unix.SYS_FSETXATTR, handle: setAttribute(0, noArgument)},
	{nr: unix.SYS_SETXATTR, handle: setAttribute(noArgument, 0)},
	{nr: unix.SYS_LSETXATTR, handle: setAttribute(noArgument, 0)},
	{nr: unix.SYS_SETXATTRAT, handle: setAttribute(0, 1)},
	{nr: unix.SYS_FREMOVEXATTR, handle: setAttribute(0, noArgument)},
	{nr: unix.SYS_REMOVEXATTR, handle: setAttribute(noArgument, 0)},
	{nr: unix.SYS_LREMOVEXATTR, handle: setAttribute(noArgument, 0)},
	{nr: unix.SYS_REMOVEXATTRAT, handle: setAttribute(0, 1)},
}, oldCalls)
