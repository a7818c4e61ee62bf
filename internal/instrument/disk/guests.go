//go:build linux && (amd64 || arm64)

package disk

import "cmp"

// Guest returns a disk for one program that only visits d's node, such as a health check. Its changes and syncs count as those of d, so a
// power loss of d acts on them. It meets no fault and no failpoint, and has no part in [Loss.Unused] and [Loss.Outside]. Call only its Start.
func (d *Disk) Guest() *Disk {
	return &Disk{
		Interrupted: d.Interrupted, dir: d.dir, kept: d.kept, roots: d.roots, visits: d,
		fileSystem: d.fileSystem, changed: make(chan struct{}), outside: outside{},
	}
}

// GuestChanges returns a number that grows whenever a guest changes or syncs a file of d.
func (d *Disk) GuestChanges() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.byGuests
}

// owner returns the disk whose power loss undoes the changes of d's programs.
func (d *Disk) owner() *Disk { return cmp.Or(d.visits, d) }
