package cluster

import (
	"errors"
	"os"
	"strings"
	"testing"

	"whitewater/internal/instrument/disk"
)

func TestPower(t *testing.T) {
	c, _ := startFake(t, func(o *Options) { o.Disks, o.Flags = true, map[string]string{"write": "files"} })
	losses, err := c.Power(t.Context(), []string{"n1", "n2"})
	if err != nil || len(losses) != 2 || losses["n1"].Bytes != 1 || c.State("n1") != Down || c.State("n3") != Running {
		t.Fatalf("lost %+v (%v); n1 is %s, n3 is %s", losses, err, c.State("n1"), c.State("n3"))
	}
	files, err := os.ReadDir(c.nodes[0].DataDir())
	if err != nil || len(files) != 1 || files[0].Name() != "synced" {
		t.Errorf("the power loss left %v (%v)", files, err)
	}
	if err := c.Restart(t.Context(), []string{"n1", "n2"}); err != nil {
		t.Error(err)
	}
}

// A node may exit after an error of its disk. Such an exit is marked.
func TestSetDisk_Error(t *testing.T) {
	c, _ := startFake(t, func(o *Options) { o.Disks, o.Flags = true, map[string]string{"write": "files"} })
	if err := c.SetDisk([]string{"n2"}, disk.Fault{SyncError: true}); err != nil {
		t.Fatal(err)
	}
	if err := c.Restart(t.Context(), []string{"n2"}); err == nil || !strings.Contains(err.Error(), "input/output error") {
		t.Errorf("n2 started on a faulty disk: %v", err)
	}
	<-c.nodes[1].ended
	if exits := c.Unexpected(); len(exits) != 1 || !exits[0].DiskFailed {
		t.Errorf("exits: %+v", exits)
	}
	if hits, err := c.DiskHits([]string{"n2"}); err != nil || hits != 1 {
		t.Errorf("%d operations failed (%v)", hits, err)
	}
	if err := c.SetDisk([]string{"n2"}, disk.Fault{}); err != nil {
		t.Error(err)
	}
	if err := c.Restart(t.Context(), []string{"n2"}); err != nil {
		t.Error(err)
	}
}

func TestPower_WithoutDisks(t *testing.T) {
	c, _ := startFake(t, nil)
	if _, err := c.Power(t.Context(), []string{"n1"}); !errors.Is(err, errNoDisks) || c.State("n1") != Running {
		t.Errorf("%v; n1 is %s", err, c.State("n1"))
	}
}
