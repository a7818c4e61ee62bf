// Package container runs a node in a container image, on a machine of package machine. It is no sandbox: it keeps a well-meaning program
// from the files of the host, and no more.
//
// A [Host] mounts an overlay of the image once, in the site (overlay.go). Its upper layer is the node's own, and lasts over restarts.
// Volumes are folders in the node's data directory, so that disk faults act on them (volumes.go). Hosts share them through a
// [Storage], and then share a disk, too (disk.go).
//
// Each start of the main process can have process ids of its own (life.go). It is then process 1, unless it has asked for an init (init.go).
//
// Each command starts as this executable again (enter_linux.go), because the launcher of disk faults must run before the root changes. That
// process makes a mount namespace of its own, mounts the volumes, changes its root and its user, and becomes the program. The site can reach
// the same files by a table of the mounts (view.go), and so finds programs and users without a process.
package container
