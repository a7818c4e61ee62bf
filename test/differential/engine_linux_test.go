package differential

import (
	"context"
	"flag"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/vishvananda/netlink"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/base/sleep"
	"whitewater/internal/network/dns"
	"whitewater/internal/system/image/imagetest"
)

const (
	insideVariable = "WHITEWATER_DIFFERENTIAL"
	engineSocket   = "unix:///run/docker.sock"
	bridge         = "172.17.0.1" // the address of the engine in its own network
	patience       = 2 * time.Minute
)

// isolated reports whether the test runs in namespaces of its own. If not, it runs the test again in new ones. All their processes end with it.
func isolated(t *testing.T) bool {
	if os.Getenv(insideVariable) != "" && os.Getpid() == 1 {
		return true
	}
	if testing.Short() {
		t.Skip("starts a Docker engine")
	}
	for _, program := range []string{"dockerd", "docker", "docker-compose", "iptables", "busybox", "ldd"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
	if os.Getuid() != 0 {
		t.Skip("needs root")
	}
	cmdtest.Bin(t)
	_, projects, _ := strings.Cut(flag.Lookup("test.run").Value.String(), "/")
	again := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.run=^"+t.Name()+"$/"+projects, "-test.parallel=8", "-test.timeout=8m",
		fmt.Sprint("-test.v=", testing.Verbose()))
	again.Env = slices.DeleteFunc(os.Environ(), func(entry string) bool { // nothing must lead to another engine or project
		return strings.HasPrefix(entry, "DOCKER_") || strings.HasPrefix(entry, "COMPOSE_") || strings.HasPrefix(entry, "BUILDX_")
	})
	again.Env = append(again.Env, insideVariable+"=1", "WHITEWATER_BUILT=1", "DOCKER_HOST="+engineSocket, "DOCKER_CONFIG=/run/client", "DOCKER_BUILDKIT=0")
	again.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWPID | syscall.CLONE_NEWNS}
	said, err := again.CombinedOutput()
	if again.Process == nil {
		t.Skipf("needs namespaces: %v", err)
	}
	t.Logf("%s", said)
	must(t, err)
	return false
}

// startEngine starts Docker with all its files in memory, and gives it the image of the projects.
func startEngine(t *testing.T) {
	must(t, syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""))
	must(t, syscall.Mount("proc", "/proc", "proc", 0, ""))
	must(t, syscall.Mount("tmpfs", "/run", "tmpfs", 0, ""))
	if _, err := os.Stat("/etc/docker"); err == nil { // the settings of the host's engine
		must(t, syscall.Mount("tmpfs", "/etc/docker", "tmpfs", 0, ""))
	}
	loopback, err := netlink.LinkByName("lo")
	must(t, err)
	must(t, netlink.LinkSetUp(loopback))
	log, err := os.Create("/run/dockerd.log")
	must(t, err)
	defer log.Close()
	engine := exec.Command("dockerd", "--host", engineSocket, "--data-root", "/run/docker-data", "--bip", bridge+"/16", "--dns", bridge)
	engine.Stdout, engine.Stderr = log, log
	must(t, engine.Start())
	await(t, "Docker", "API listen on", func() string { return read(t, log.Name()) })
	outside, err := dns.Listen(netip.MustParseAddrPort(bridge+":53"), noNames{}, 1)
	must(t, err)
	t.Cleanup(func() { outside.Close() })
	run(t, exec.Command(client(t), "load", "--input", imagetest.Save(t, "localhost/probe:1", probeImage(t))))
}

// noNames stands in for the name servers that the engine asks about names of which it knows nothing.
type noNames struct{}

func (noNames) Machine(netip.Addr) string   { return "" }
func (noNames) Records(string) []dns.Record { return nil }

// client returns the program docker. It prefers that of the engine's own package, because a much newer one refuses the engine.
func client(t *testing.T) string {
	engine, _ := exec.LookPath("dockerd")
	path, err := exec.LookPath(filepath.Join(engine, "../../bin/docker"))
	if err != nil {
		path, err = exec.LookPath("docker")
	}
	must(t, err)
	return path
}

func probeImage(t *testing.T) v1.Image {
	files := append(imagetest.Programs(t, "busybox"),
		imagetest.File("probe.sh", read(t, "testdata/probe.sh")),
		imagetest.File("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:999:998::/home/app:/bin/sh\n"),
		imagetest.File("etc/group", "root:x:0:\napp:x:998:\nstaff:x:50:app\naudio:x:29:\n"),
		imagetest.File("etc/nsswitch.conf", "hosts: files dns\n"),
		imagetest.Folder("tmp", 0o1777, 0), imagetest.Folder("run", 0o755, 0),
		imagetest.Folder("seeded", 0o750, 999), imagetest.File("seeded/word", "from the image"),
	)
	for applet := range strings.FieldsSeq(run(t, exec.Command("busybox", "--list"))) {
		if applet != "busybox" {
			files = append(files, imagetest.Link("bin/"+applet, "busybox"))
		}
	}
	return imagetest.New(t, v1.Config{Entrypoint: []string{"/bin/sh", "/probe.sh"}, Env: []string{"KEPT=image", "REPLACED=image"}}, files)
}

// await waits until the output of a program has a text.
func await(t *testing.T, program, text string, output func() string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for !strings.Contains(output(), text) {
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			t.Fatalf("%s has not printed %q:\n%s", program, text, strings.Join(slices.Compact(strings.Split(output(), "\n")), "\n"))
		}
	}
}

func run(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	said, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, said)
	}
	return string(said)
}
