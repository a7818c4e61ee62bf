package host_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/host"
	"whitewater/pkg/harness/diskfault"
	"whitewater/pkg/harness/system"
)

func fillsFromAnyImage(t *testing.T, c containers) {
	c = c.composed(t)
	first := c.host(t, system.Container{Volumes: []string{"files:/srv:ro"}})
	c.host(t, system.Container{Volumes: []string{"files:/var/lib/db"}})
	wantOutput(t, first, host.Command{}, "cat /srv/seed", "seed")
}

// writer is a service with a disk.
type writer struct {
	host.Host
	disk *diskfault.Disk
}

func twoWriters(t *testing.T, c containers, volumes ...string) (a, b writer) {
	if testing.Short() {
		t.Skip("starts many processes")
	}
	c = c.composed(t)
	a.Host, b.Host = c.host(t, system.Container{Volumes: volumes}), c.host(t, system.Container{Volumes: volumes})
	for _, w := range []*writer{&a, &b} {
		var err error
		w.disk, err = w.Disk()
		must(t, err)
	}
	return a, b
}

func (w writer) runs(t *testing.T, script, want string) {
	t.Helper()
	wantOutput(t, w, host.Command{Disk: w.disk}, "set -e; "+script, want)
}

// loses returns what the power loss could not act on.
func (w writer) loses(t *testing.T, others ...*diskfault.Disk) string {
	t.Helper()
	losses, err := w.disk.LoseWith(t.Context(), others, diskfault.KeepNothing, 0)
	must(t, err)
	return strings.Join(slices.Concat(losses[0].NotObserved, losses[0].Outside), " ")
}

func sharesADisk(t *testing.T, c containers) {
	single := t.TempDir() + "/single"
	must(t, os.WriteFile(single, nil, 0o644))
	a, b := twoWriters(t, c, "files:/s", single+":/single")
	a.runs(t, "echo one >/s/log; echo two >/single", "")
	reader := running(t, b, host.Command{Disk: b.disk}, "exec 3</s/log; echo ready .; exec sleep 600")
	if a.disk.WritesWith(b.disk) || !a.disk.IsReadBy(reader.Members()) || b.disk.IsReadBy(reader.Members()) {
		t.Error("b has only read a file of a")
	}
	must(t, reader.Kill())
	b.runs(t, "sync /s/log /single; echo lost >>/s/log; echo lost >>/single; mkdir /s/dir", "")
	a.runs(t, "echo lost >/s/dir/file", "")
	if doubt := b.loses(t); !strings.Contains(doubt, "files/dir: a node that keeps its power") || !a.disk.WritesWith(b.disk) {
		t.Errorf("a has written into a folder that b loses: %q", doubt)
	}
	b.loses(t, a.disk)
	a.runs(t, "echo /s/* $(cat /s/log /single)", "/s/log one two")

	a.runs(t, "echo a >/s/a; rm /data/seed", "") // one after the other
	b.runs(t, "echo b >>/s/log; rm /data/seed", "")
	a.loses(t)
	b.runs(t, "echo /s/* /data/s* $(cat /s/log)", "/s/log /data/s* one b")
	b.loses(t)
	b.runs(t, "cat /s/log /data/seed", "one seed")

	a.runs(t, "echo job >/s/new", "") // a's writes count as long synced, but not b's
	b.runs(t, "echo lost >>/s/log", "")
	a.disk.Sync()
	b.loses(t)
	b.runs(t, "cat /s/new /s/log", "job one")
}

func losesDataInAnOverlay(t *testing.T, c containers) {
	mine := t.TempDir()
	for _, name := range []string{"appended", "cut", "moved", "removed", "replaced", "synced"} {
		must(t, os.WriteFile(mine+"/"+name, []byte(name+" "), 0o644))
	}
	a, b := twoWriters(t, c, filepath.Dir(mine)+":/app") // it holds the nodes' folders, so it is not copied
	in := "cd /app/" + filepath.Base(mine) + "; "
	a.runs(t, in+"echo kept >synced; sync synced; echo lost >>appended; echo lost >cut; rm removed; mkdir dir", "")
	b.runs(t, in+"mv moved dir/new; echo lost >>dir/new; echo lost >temp; mv temp replaced; chmod +x synced; echo lost >>cut; cat cut", "lost lost")
	if doubt := a.loses(t, b.disk); doubt != "" {
		t.Error(doubt)
	}
	b.runs(t, in+"[ ! -x synced ]; cat *; echo /app/.w*", "appended cut moved removed replaced kept /app/.w*")
	if text, err := os.ReadFile(mine + "/synced"); string(text) != "synced " {
		t.Errorf("the user's file has %q: %v", text, err)
	}
}

func tellsDataFromOtherFiles(t *testing.T, c containers) {
	a, _ := twoWriters(t, c)
	const setup = "echo | tee /etc/temp$$; mv /etc/temp$$ /etc/settings; "
	a.disk.PlanSync(func() bool { return false })
	a.runs(t, setup, "")
	a.disk.SyncIfPlanned()
	a.runs(t, setup+"echo | tee /tmp/db.pid /tmp/.db.lock /tmp/x /dev/shm/cache /tmp/rapid; mv /tmp/x /RUNNING_PID", "")
	if got := a.loses(t); got != "/tmp/rapid" {
		t.Errorf("the data outside the volumes is %q", got)
	}
}
