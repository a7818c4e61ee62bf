// Package disk injects disk faults and power losses into any program, without root and without changing the program.
//
// A seccomp filter makes the kernel report the program's file operations to this process, which lets them run, delays them, or
// answers them with an error. It also records what the program has not synced yet, so that [Disk.Lose] can undo it.
//
//	func main() {
//		disk.Main() // must come first: Start runs this executable again as a launcher
//		…
//	}
//
//	d, err := disk.New("/tmp/n1")             // the program's data directory
//	cmd := exec.Command("etcd", "--data-dir=/tmp/n1")
//	err = d.Start(cmd)                             // instead of cmd.Start
//	d.Set(disk.Fault{SyncDelay: time.Second}) // a slow disk
//	cmd.Process.Kill()
//	cmd.Wait()
//	loss, err := d.Lose(ctx)                       // a power loss
//	err = d.Start(exec.Command("etcd", "--data-dir=/tmp/n1"))
//
// # What a power loss leaves
//
// A change is durable when both ext4 and XFS make it so:
//
//   - A sync counts when it ends. It covers the pages of its file or range as they were when it began.
//   - Names, truncations and attributes are entries in a journal, which reaches the disk in order. A sync commits the journal up to the last
//     entry of its own file or directory, and all of it if the file needs new blocks or has grown.
//   - After 30 seconds everything is durable, except pages whose sync has failed.
//
// [Disk.Lose] undoes all other changes, also those of a process that was killed earlier. [Disk.LoseSome] keeps a part of them, as an
// [Outcome] says. [Disk.HoldSync] waits for the moment at which the most is at stake.
//
// # Failpoints
//
// [Disk.Points] lists the kinds of calls that a program has made, by the pattern of the file's name. [Arm] waits for one such call, and
// freezes the program there, or makes the call hang or fail.
//
// # Connections
//
// [Disk.Redirect] redirects the program's connections to other ports. It is in this package because Linux allows a process only one seccomp
// filter with a listener.
//
// # Limits
//
//   - Linux 5.19 on amd64 or arm64, otherwise [ErrUnsupported].
//   - The program cannot use io_uring (see [Disk.OnRefuse]), and what else it can notice goes to [Disk.OnDifference].
//   - If a change could not be seen, a power loss undoes nothing and names it in [Loss.NotObserved]. docs/concepts/disk-model.md lists every call.
//   - Every write of the program takes longer, also those to sockets.
//
// # Inside
//
// launch.go starts the program with the filter from filter.go, for the system calls in calls.go. One goroutine per started program
// (session.go) answers them, and reads their arguments through /proc (program.go, paths.go, mounts.go). Every call that concerns the data
// directory passes through operation.before and operation.after (operation.go). aio.go carries out asynchronous requests in the program's place.
//
// The real files always have the newest contents. writes.go, resize.go, mappings.go, names.go and attributes.go record how to undo each
// change, in the form of contents.go. syncs.go and the passing of time drop these records by the rules in durable.go. A power loss first
// drops some more (outcomes.go), and undoes the rest (lose.go). A disk can hold further folders (volumes.go), and share them (shared.go).
// removed.go keeps the files that can come back. signals.go and ptrace.go hide the filter from a program's signals and tracers, and
// differences.go reports what cannot be hidden. On a full disk, space.go counts the blocks (blocks.go), and short.go makes short writes.
package disk
