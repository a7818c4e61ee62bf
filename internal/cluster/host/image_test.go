package host_test

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

func unpack(t testing.TB, config v1.Config, layers ...[]imagetest.Entry) image.Image {
	cache, err := image.Open(t.Context(), t.TempDir())
	must(t, err)
	defer cache.Close()
	img, err := cache.Add(t.Context(), imagetest.New(t, config, layers...), func(string) {})
	must(t, err)
	return img
}

// containers makes hosts with one image.
type containers struct {
	image   image.Image
	network func() *os.File

	storage *container.Storage // set for the services of a compose file
	keeper  system.Place       // of their shared volumes
}

// composed returns containers that are the services of a new compose file.
func (c containers) composed(t testing.TB) containers {
	c.storage, c.keeper = new(container.Storage), system.Place{Dir: t.TempDir()}
	return c
}

func (c containers) open(t testing.TB, keys system.Container) (host.Host, error) {
	launcher, place := local.NewLauncher(), system.Place{Name: "n1", Dir: t.TempDir() + "/closed/n1"}
	t.Cleanup(launcher.Close)
	keys.Image = "test"
	keeper := func(v system.Volume) (system.Place, system.Volume) {
		if c.storage != nil && v.Name != "" {
			return c.keeper, v
		}
		return place, v
	}
	h, err := container.NewHost(container.Config{
		Config: local.Config{Programs: local.Programs{System: &system.System{Container: keys, Compose: c.storage != nil}}, Launcher: launcher, Place: place, Logger: slog.New(slog.DiscardHandler)},
		Image:  c.image, Keeper: keeper, Storage: c.storage, Name: "db", Address: lan.Address(0), Network: c.network,
	})
	if err == nil {
		t.Cleanup(func() { must(t, h.Close()) })
	}
	return h, err
}

func (c containers) host(t testing.TB, keys system.Container) host.Host {
	h, err := c.open(t, keys)
	must(t, err)
	return h
}

func newContainers(t *testing.T, network func() *os.File) containers {
	file, folder := imagetest.File, imagetest.Folder
	config := v1.Config{Env: []string{"PATH=/bin", "A=image", "B=image"}, WorkingDir: "/work", Volumes: map[string]struct{}{"/var/lib/db": {}}}
	return containers{image: unpack(t, config, imagetest.Programs(t, "sh", "cat", "id", "mkdir", "rmdir", "rm", "sync", "sleep", "chown", "setpriv", "tee", "tty", "mv", "chmod"), []imagetest.Entry{
		file("etc/passwd", "root:x:0:0::/root:/bin/sh\ndb:x:999:998::/home/db:/bin/sh\n"), file("etc/group", "db:x:998:\nssl:x:7:other,db\n"),
		folder("var/lib/db", 0o700, 999), folder("var/lib/db/empty", 0o700, 999), file("var/lib/db/seed", "seed"), imagetest.Link("data", "/var/lib/db"),
		folder("tmp", 0o700, 0), file("shipped", "shipped"),
	}), network: network}
}

// wantOutput runs a script as the main process.
func wantOutput(t *testing.T, h host.Host, c host.Command, script, want string) {
	t.Helper()
	c.Main = true
	if end := start(t, h, c, script).End(); end.Code != 0 || strings.Join(strings.Fields(end.Last), " ") != want {
		t.Errorf("%s\nhas printed %q (%s), want %q", script, end.Last, end.Text, want)
	}
}

func TestImage(t *testing.T) {
	t.Parallel()
	network := inSite(t, ids.Start)
	if network == nil {
		return
	}
	c := newContainers(t, network)
	for name, test := range map[string]func(*testing.T, containers){
		"follows its configuration": followsItsConfiguration, "switches users": switchesUsers, "loses data in all volumes": losesDataInVolumes,
		"keeps host paths": keepsHostPaths, "keeps its files": keepsItsFiles, "stops its first process": stopsItsFirstProcess, "refuses": refusesKeys,
		"is process 1": isProcessOne, "has an init": hasAnInit, "crashes under the tracer": crashesUnderTheTracer, "takes keys of its process": takesProcessKeys,
		"guards the kernel": guardsTheKernel, "stays in its root": staysInItsRoot, "fills from any image": fillsFromAnyImage,
		"shares a disk": sharesADisk, "loses data in an overlay": losesDataInAnOverlay, "tells data from other files": tellsDataFromOtherFiles,
		"watches guests": watchesGuests, "shares nested paths": sharesNestedPaths, "shares between users": sharesBetweenUsers,
		"writes on the way to its folder": writesOnTheWay,
	} {
		t.Run(name, func(t *testing.T) { test(t, c) })
	}
}

func TestImage_WithOneID(t *testing.T) {
	t.Parallel()
	network := inSite(t, func(cmd *exec.Cmd) error {
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		cmd.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}}
		return cmd.Start()
	})
	if network == nil {
		return
	}
	c := newContainers(t, network)
	h := c.host(t, system.Container{User: "db"})
	nodeDisk, err := h.Disk()
	must(t, err)
	wantOutput(t, h, host.Command{Disk: nodeDisk}, "echo $(id -u) $(id -g) >/data/own; cat /data/own", "999 998")
	h = c.composed(t).host(t, system.Container{User: "db"})
	for range 2 {
		p := running(t, h, host.Command{}, `read id rest </proc/self/stat; echo $id >/dev/shm/id; echo ready . >/proc/1/fd/1; sleep 600; :`)
		wantBeside(t, h, "cat /dev/shm/id /proc/1/comm; id -u", "1 sh 999")
		must(t, p.Kill())
	}
	end := start(t, c.host(t, system.Container{}), host.Command{Main: true}, "chown db /data").End()
	if end.Code == 0 || !strings.Contains(end.Text, "apt-get install uidmap") {
		t.Errorf("an entrypoint that changes an owner: %+v", end)
	}
}

func followsItsConfiguration(t *testing.T, c containers) {
	must(t, os.Setenv("OF_THE_HARNESS", "leaked")) // this site runs no other test
	h := c.host(t, system.Container{})
	wantOutput(t, h, host.Command{Env: []string{"B=node"}}, "echo $A $B $OF_THE_HARNESS $HOME $HOSTNAME $PWD $(id -u) $(cat /etc/hostname) >/dev/stderr", "image node /root db /work 0 db")
	var said strings.Builder
	if end, err := h.Run(t.Context(), []string{"sh", "-c", "echo $B; cat /proc/sys/kernel/hostname /etc/hosts"}, &said, &said); err != nil || end.Code != 0 ||
		!strings.HasPrefix(said.String(), "node\ndb\n") || !strings.Contains(said.String(), " n1\n") {
		t.Errorf("a command beside the main process has printed %q: %v", &said, err)
	}
}

func switchesUsers(t *testing.T, c containers) {
	if err := ids.Missing(); err != nil {
		t.Skipf("needs a range of ids: %v", err)
	}
	for user, want := range map[string]string{"db": "999 998 7 /home/db", "999:ssl": "999 7 /home/db", "1234": "1234 0 /", "1234:5": "1234 5 /"} {
		h := c.host(t, system.Container{User: user, Volumes: []string{"/new"}})
		must(t, h.Files().Make("data"))
		wantOutput(t, h, host.Command{}, "set -e; : >/new/a >"+h.Place().DataDir()+"/b; echo $(id -u) $(id -G) $HOME", want)
	}
	h := c.host(t, system.Container{Volumes: []string{"/new"}})
	wantOutput(t, h, host.Command{}, `chown db /new && exec setpriv --reuid=db --regid=db --init-groups sh -ec ': >/new/a >/data/a; id -u >/dev/stdout'`, "999")
}

// The path of the node's folder does not exist under Docker, so it must not take a place that the container could use.
func writesOnTheWay(t *testing.T, c containers) {
	if err := ids.Missing(); err != nil {
		t.Skipf("needs a range of ids: %v", err)
	}
	for _, temp := range []struct {
		mode  int64
		owner int
		want  string
	}{{0o1777, 0, "written"}, {0o755, 999, "written"}, {0o755, 0, "refused"}} {
		entries := []imagetest.Entry{imagetest.Folder(strings.Trim(os.TempDir(), "/"), temp.mode, temp.owner)}
		c.image = unpack(t, v1.Config{Env: []string{"PATH=/bin"}}, imagetest.Programs(t, "sh", "mkdir"), entries)
		h := c.host(t, system.Container{User: "999"})
		wantOutput(t, h, host.Command{}, "mkdir "+filepath.Dir(h.Place().Dir)+"/cache 2>/dev/null && echo written || echo refused", temp.want)
	}
}

func losesDataInVolumes(t *testing.T, c containers) {
	mine := t.TempDir()
	must(t, os.WriteFile(mine+"/given", []byte("given"), 0o644))
	h := c.host(t, system.Container{User: "db", Volumes: []string{"wal:/wal", mine + ":/wal/mine"}})
	nodeDisk, err := h.Disk()
	must(t, err)
	wantOutput(t, h, host.Command{Disk: nodeDisk}, `set -e; for dir in /data /wal /wal/mine; do echo synced >$dir/a; sync $dir/a; done
		for dir in /data /wal /wal/mine; do echo lost >>$dir/a; mkdir $dir/b; done; rm /data/seed /wal/mine/given; rmdir /data/empty`, "")
	h.PowerOff(false)
	loss, err := nodeDisk.LoseSome(t.Context(), disk.KeepNothing, 0)
	if err != nil || loss.Unused || len(loss.Outside)+len(loss.NotObserved) > 0 {
		t.Errorf("%+v, %v", loss, err)
	}
	wantOutput(t, h, host.Command{Disk: nodeDisk}, `set -e; cat /data/a /wal/a /wal/mine/a /data/seed /wal/mine/given; mkdir /data/b /wal/b /wal/mine/b /data/empty/c`,
		"synced synced synced seedgiven")

	h.PowerOff(false)
	h = c.host(t, system.Container{})
	nodeDisk, err = h.Disk()
	must(t, err)
	wantOutput(t, h, host.Command{Disk: nodeDisk}, "echo data | tee /work/db", "data")
	h.PowerOff(false)
	if loss, err := nodeDisk.Lose(t.Context()); err != nil || fmt.Sprint(loss.Outside) != "[/work/db]" {
		t.Errorf("data outside the volumes: %+v, %v", loss, err)
	}
}

func keepsHostPaths(t *testing.T, c containers) {
	mine, all := t.TempDir(), filepath.Dir(t.TempDir()) // the second holds the node's folder, so it is not copied
	must(t, os.WriteFile(mine+"/file", []byte("mine"), 0o644))
	h := c.host(t, system.Container{Volumes: []string{
		mine + ":/copy", mine + "/file:/one", mine + ":/ro:ro", mine + "/file:/one-ro:ro", "/ro/inner", mine + "/absent:/absent", all + ":/all",
	}})
	wantOutput(t, h, host.Command{}, `set -e; seen=/all/`+filepath.Base(mine)+`/file
		for file in /copy/file /one $seen /ro/inner/a /absent/a; do echo -n changed >>$file; done
		for file in /ro/file /ro/new /one-ro; do if (echo changed >>$file) 2>/dev/null; then echo $file is writable; fi; done
		echo $(cat /copy/file) $(cat /one) $(cat $seen) $(cat /ro/file) $(cat /one-ro)`, "minechanged minechanged minechanged mine mine")
	entries, err := os.ReadDir(mine)
	if text, _ := os.ReadFile(mine + "/file"); err != nil || len(entries) != 1 || string(text) != "mine" {
		t.Errorf("the user's folder has %v, and the file %q: %v", entries, text, err)
	}
}

func keepsItsFiles(t *testing.T, c containers) {
	h := c.host(t, system.Container{Tmpfs: []string{"/memory", "/dev/shm"}})
	wantOutput(t, h, host.Command{}, "set -e; echo changed >/shipped; : >/memory/a >/dev/shm/a >/data/a", "")
	h.PowerOff(false)
	must(t, h.Files().Remove("data"))
	wantOutput(t, h, host.Command{}, "cat /shipped; echo /memory/* /dev/shm/* /data/*", "changed /memory/* /dev/shm/* /data/empty /data/seed")
	wantOutput(t, c.host(t, system.Container{ReadOnly: true}), host.Command{}, "set -e; : >/data/a; (: >/shipped) 2>/dev/null || cat /shipped", "shipped")
}

func stopsItsFirstProcess(t *testing.T, c containers) {
	p := start(t, c.host(t, system.Container{}), host.Command{Main: true}, `sleep 600 & trap 'kill -9 $!; wait $!; exit $?' USR1; echo ready .; wait`)
	_, err := p.AwaitReady(t.Context())
	must(t, errors.Join(err, p.SignalGroup(container.Signal("usr1"))))
	if end := p.End(); end.Code != 128+int(syscall.SIGKILL) {
		t.Errorf("its child has got the signal, too: %+v", end)
	}
	for name, want := range map[string]syscall.Signal{"SIGINT": 2, "3": 3, "SIGRTMIN+3": 37, "": 0, "SIGNONE": 0, "99": 0} {
		if got := container.Signal(name); got != want {
			t.Errorf("%q is the signal %d, want %d", name, got, want)
		}
	}
}

func refusesKeys(t *testing.T, c containers) {
	dir, err := os.MkdirTemp("", "") // the name of a socket must be short
	must(t, err)
	defer os.RemoveAll(dir)
	listener, err := net.Listen("unix", dir+"/socket")
	must(t, err)
	defer listener.Close()
	for want, keys := range map[string]system.Container{
		`no user "nobody"`: {User: "nobody"}, `no group "none"`: {User: "db:none"}, "no such file": {Volumes: []string{dir + "/absent:/a:ro"}},
		"is a socket or a device": {Volumes: []string{dir + "/socket:/a"}},
	} {
		if _, err := c.open(t, keys); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %s", keys, err, want)
		}
	}
}
