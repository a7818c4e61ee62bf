package host_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/system"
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
	disk *disk.Disk
}

func twoWriters(t *testing.T, c containers, volumes ...string) (a, b writer) {
	return writersOf(t, c, system.Container{Volumes: volumes}, system.Container{Volumes: volumes})
}

func writersOf(t *testing.T, c containers, first, second system.Container) (a, b writer) {
	if testing.Short() {
		t.Skip("starts many processes")
	}
	c = c.composed(t)
	a.Host, b.Host = c.host(t, first), c.host(t, second)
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
func (w writer) loses(t *testing.T, others ...*disk.Disk) string {
	t.Helper()
	losses, err := w.disk.LoseWith(t.Context(), others, disk.KeepNothing, 0)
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
	a.runs(t, setup+"echo | tee /tmp/db.pid /tmp/.db.lock /tmp/x /dev/shm/cache /tmp/rapid /tmp/probe; rm /tmp/probe; mv /tmp/x /RUNNING_PID", "")
	if got := a.loses(t); got != "/tmp/rapid" {
		t.Errorf("the data outside the volumes is %q", got)
	}
}

func watchesGuests(t *testing.T, c containers) {
	service, _ := twoWriters(t, c, "files:/s")
	service.losesWritesOfGuests(t)
	plain := c.host(t, system.Container{Volumes: []string{"own:/s"}})
	disk, err := plain.Disk()
	must(t, err)
	writer{plain, disk}.losesWritesOfGuests(t)
}

func (w writer) losesWritesOfGuests(t *testing.T) {
	main := running(t, w, host.Command{Disk: w.disk}, "echo main >/s/log; echo ready .; exec sleep 600")
	w.disk.Set(disk.Fault{WriteError: true, SyncError: true})
	wantBeside(t, w, "echo check >>/s/log; sync /s/log; echo lost >>/s/log", "")
	if end := start(t, w, host.Command{Guest: true, Logs: "guest."}, "echo lost >/s/new").End(); end.Code != 0 || w.disk.Hits() != 0 {
		t.Errorf("a guest has met the fault: %s", end.Text)
	}
	must(t, main.Kill())
	wantBeside(t, w, "echo lost >/s/down", "")
	if doubt := w.loses(t); doubt != "" {
		t.Error(doubt)
	}
	w.runs(t, "echo /s/* $(cat /s/log)", "/s/log main check")
}

func sharesNestedPaths(t *testing.T, c containers) {
	mine := t.TempDir()
	mounts := func(volume string) system.Container { return system.Container{Volumes: []string{volume}} }
	for outer, dir := range map[string]string{mine: "/all", filepath.Dir(mine): "/all/" + filepath.Base(mine)} { // a copy, and an overlay
		part, whole := writersOf(t, c, mounts(mine+"/in:/in"), mounts(outer+":/all"))
		in := "cd " + dir + "; "
		part.runs(t, "echo kept >/in/job; echo old >/in/old; sync /in/*; echo lost >>/in/job", "")
		whole.runs(t, in+"echo >own; echo $(cat in/job)", "kept lost")
		if part.disk.WritesWith(whole.disk) {
			t.Error("they have written to different parts")
		}
		p, w := part.Host.(*container.Host), whole.Host.(*container.Host)
		if !p.SharesFile("/in/job", w) || w.SharesFile(dir+"/own", p) || p.SharesFile("/data/seed", w) {
			t.Error("they share only the inner folder")
		}
		whole.runs(t, in+"mv in/job done; sync .; rm in/old", "")
		if doubt := part.loses(t, whole.disk); doubt != "" || !part.disk.WritesWith(whole.disk) {
			t.Errorf("both have changed the inner folder: %q", doubt)
		}
		whole.runs(t, in+"echo $(cat done in/*); rm -r in", "kept old")
	}
	reader, part := writersOf(t, c, mounts(mine+":/all:ro"), mounts(mine+"/in:/in"))
	part.runs(t, "echo new >/in/job", "")
	reader.runs(t, "rm /all/in/job 2>/dev/null || cat /all/in/job", "new")

	must(t, os.Symlink(mine+"/absent", mine+"/link"))
	part, _ = writersOf(t, c, mounts(mine+"/link/in:/in"), mounts(mine+":/all"))
	if _, err := part.Start(host.Command{Main: true, Program: "/bin/sh"}); !strings.Contains(fmt.Sprint(err), "symbolic link") {
		t.Errorf("a link out of the copy: %v", err)
	}
	if left, _ := os.ReadDir(mine); len(left) != 1 {
		t.Errorf("the user's folder has %v", left)
	}
}

func sharesBetweenUsers(t *testing.T, c containers) {
	if err := ids.Missing(); err != nil {
		t.Skip(err)
	}
	dir, outer, file := t.TempDir(), t.TempDir(), t.TempDir()+"/file"
	must(t, errors.Join(os.WriteFile(file, nil, 0o600), os.Mkdir(outer+"/in", 0o700), os.WriteFile(outer+"/in/old", nil, 0o600)))
	root, db := writersOf(t, c, system.Container{Volumes: []string{dir + ":/dir", file + ":/file", outer + ":/all"}},
		system.Container{Volumes: []string{dir + ":/dir", file + ":/file", outer + "/in:/in"}, User: "db"})
	root.runs(t, "echo one >/file", "")
	db.runs(t, "echo two >>/file; echo three >/dir/new; echo four >/in/old", "")
	root.runs(t, "echo $(cat /file /dir/new /all/in/old)", "one two three four")
}
