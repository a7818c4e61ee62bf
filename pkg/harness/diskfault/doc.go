// Package diskfault injects disk faults and power losses into any program, without root and without changing the program.
//
// A seccomp filter makes the kernel report the program's file operations to this process, which lets them run, delays them, or
// answers them with an error. It also records what the program has not synced yet, so that [Disk.Lose] can undo it.
//
//	func main() {
//		diskfault.Main() // must come first: Start runs this executable again as a launcher
//		…
//	}
//
//	disk, err := diskfault.New("/tmp/n1")             // the program's data directory
//	cmd := exec.Command("etcd", "--data-dir=/tmp/n1")
//	err = disk.Start(cmd)                             // instead of cmd.Start
//	disk.Set(diskfault.Fault{SyncDelay: time.Second}) // a slow disk
//	cmd.Process.Kill()
//	cmd.Wait()
//	loss, err := disk.Lose(ctx)                       // a power loss
//	err = disk.Start(exec.Command("etcd", "--data-dir=/tmp/n1"))
//
// # What a power loss leaves
//
// A real power loss can leave many states. Lose produces one that ext4 and XFS allow:
//
//   - Contents are durable after a sync of the file, or after a write to a descriptor with O_SYNC or O_DSYNC.
//   - New, changed and removed names are durable after the next sync of anything, because that writes the filesystem's journal.
//   - Every other change is undone. If an operation ran at the same time as a sync, its effect may stay.
//   - Data that a killed process did not sync can still be lost after the program has been restarted.
//
// The kernel also writes data by itself, usually within 30 seconds. Lose assumes that this has not happened.
//
// # Connections
//
// [Disk.Redirect] redirects the program's connections to other ports. It is in this package because Linux allows a process only one seccomp
// filter with a listener.
//
// # Limits
//
//   - Linux 5.19 on amd64 or arm64, otherwise [ErrUnsupported]. 32-bit programs get ENOSYS from every system call.
//   - The program cannot use io_uring or libaio, and cannot gain rights through set-uid programs.
//   - Changes through a shared mapping are not visible. Lose keeps the contents of such files and names them in
//     [Loss.NotObserved]. A mapping that mprotect makes writable later is not noticed.
//   - Every write of the program takes some 50 µs longer, also those to sockets.
//   - After a sync that failed, the next one that succeeds makes everything durable. A real disk may have lost data by then.
//
// # Inside
//
// launch.go starts the program with the filter from filter.go. calls.go lists the system calls. One goroutine per started program
// (session.go) answers them. The kernel still runs the operations itself, after we have recorded what they are about to destroy:
// contents.go and names.go.
package diskfault
