//go:build linux && (amd64 || arm64)

package disk

// PlanSync calls [Disk.Sync] once, before the first system call of a program at which "due" returns true. "due" must not use the Disk.
// Until then the program is being installed, and reaches no failpoint.
func (d *Disk) PlanSync(due func() bool) { d.plannedSync.Store(&due) }

// SyncIfPlanned carries out a planned sync now, unless it has happened.
func (d *Disk) SyncIfPlanned() {
	if d.plannedSync.Swap(nil) != nil {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.installed()
	}
}

func (d *Disk) syncIfDue() {
	due := d.plannedSync.Load()
	if due == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if (*due)() && d.plannedSync.CompareAndSwap(due, nil) {
		d.installed()
	}
}

// installed carries out the planned sync. The caller holds mu.
func (d *Disk) installed() {
	d.storeOwn()
	d.outside.installed()
}
