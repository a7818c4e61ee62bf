package fault

import (
	"testing"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/instrument/disk"
)

func TestDisk_Fault(t *testing.T) {
	for keys, want := range map[string]disk.Fault{
		"slow: 200ms":        {SyncDelay: 200 * time.Millisecond},
		"hang: true":         {SyncDelay: disk.Forever},
		"error: sync":        {SyncError: true},
		"error: write":       {WriteError: true},
		"error: both":        {SyncError: true, WriteError: true},
		"space: 0":           {Full: true},
		"space: 4096":        {Full: true, Space: 4096},
		"lost_syncs: true":   {SyncLost: true},
		"slow: 1s, space: 5": {SyncDelay: time.Second, Full: true, Space: 5},
	} {
		d := parsed[*Disk](t, "disk: {of: n1, "+keys+"}")
		var o cluster.Options
		d.Prepare(&o)
		if got := d.fault(); got != want || !o.Disks {
			t.Errorf("%s means %+v, want %+v", keys, got, want)
		}
	}
}
