package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// machineFacts prints what a machine shows, and then leaves traces on it.
const machineFacts = `read -r uptime _ </proc/uptime
echo ready host=$(uname -n)/$(cat /etc/hostname) id=$(cat /etc/machine-id) mac=$(cat /sys/class/net/eth0/address) \
	boot=$(cat /proc/sys/kernel/random/boot_id) uptime=$uptime monotonic=$(grep monotonic /proc/self/timens_offsets | tr -d ' ') \
	shm=$(cat /dev/shm/trace) run=$(cat /run/trace) lock=$(cat /var/lock/trace) \
	ipc=$(cat /proc/sys/kernel/msgmni) net=$(cat /proc/sys/net/ipv4/ip_default_ttl)
echo 7 | tee /dev/shm/trace /run/trace /var/lock/trace /proc/sys/kernel/msgmni /proc/sys/net/ipv4/ip_default_ttl`

func factsOf(t *testing.T, n *Node) map[string]string {
	t.Helper()
	p := startScript(t, n, n.ID, machineFacts)
	<-p.Exited()
	return readyFieldsOf(t, p)
}

func TestMachines_KeepTheirIdentityAndForgetTheRestAtAPowerLoss(t *testing.T) {
	t.Parallel()
	s, nodes := onMachines(t, &system.System{})
	if s == nil {
		return
	}
	first, again, other := factsOf(t, nodes[0]), factsOf(t, nodes[0]), factsOf(t, nodes[1])
	nodes[1].spec.Events = "events.jsonl"
	if err := s.network.shutDown(nodes); err != nil {
		t.Fatal(err)
	}
	rebooted, logging := factsOf(t, nodes[0]), factsOf(t, nodes[1])
	for _, key := range []string{"host", "id", "mac"} {
		if key == "id" && !host.Folder("/etc").Has("machine-id") {
			continue
		}
		if first[key] == other[key] || first[key] != again[key] || first[key] != rebooted[key] {
			t.Errorf("%s: n1 has %q, %q and after a reboot %q; n2 has %q", key, first[key], again[key], rebooted[key], other[key])
		}
	}
	if boot := first["boot"]; boot != again["boot"] || boot == other["boot"] || boot == rebooted["boot"] || len(boot) != 36 {
		t.Errorf("n1 has the boots %q, %q and after a reboot %q; n2 has %q", boot, again["boot"], rebooted["boot"], other["boot"])
	}
	for _, key := range []string{"shm", "run", "lock", "ipc", "net"} {
		optional := key == "ipc" || key == "lock" // not every host lets the script write these
		if again[key] != "7" && !optional || other[key] == "7" || rebooted[key] == "7" {
			t.Errorf("%s: n1 wrote 7, and reads %q and after a reboot %q; n2 reads %q", key, again[key], rebooted[key], other[key])
		}
	}
	if rebooted["monotonic"] == first["monotonic"] {
		t.Log("this kernel cannot restart clocks")
		return
	}
	before, _ := strconv.ParseFloat(first["uptime"], 64)
	for _, facts := range []map[string]string{rebooted, logging} {
		if after, err := strconv.ParseFloat(facts["uptime"], 64); err != nil || after >= before {
			t.Errorf("the uptime was %v, and is %q after a reboot", before, facts["uptime"])
		}
	}
	if logging["monotonic"] != first["monotonic"] {
		t.Errorf("a node with an event log has the offset %s", logging["monotonic"])
	}
}

func TestMachines_SeeTheirFolderInSharedMemory(t *testing.T) {
	t.Parallel()
	s, nodes := onMachines(t, &system.System{})
	if s == nil {
		return
	}
	dir, err := os.MkdirTemp("/dev/shm", "whitewater-")
	if err != nil {
		t.Skip("needs /dev/shm")
	}
	defer os.RemoveAll(dir)
	n := nodes[0]
	n.host, err = s.newHost(0, n.ID, filepath.Join(dir, n.ID))
	noError(t, err)
	seen := readyFieldsOf(t, startScript(t, n, n.ID, `touch made; echo ready shm=$(ls /dev/shm | tr -d '\n')`))["shm"]
	if seen != filepath.Base(dir) || !n.host.Files().Has("made") {
		t.Errorf("the node sees %q in /dev/shm, want only %s, with the host's files", seen, dir)
	}
}

func TestMachines_BeginWithTheFilesOfTheHostBelowRun(t *testing.T) {
	t.Parallel()
	s, nodes := onMachines(t, &system.System{Env: map[string]string{"AGENT": "/run/app/agent"}})
	if s == nil {
		return
	}
	noError(t, syscall.Mount("tmpfs", "/run", "tmpfs", 0, "")) // this process is a site, which has mounts of its own
	noError(t, os.MkdirAll("/run/app/a/b", 0o755))
	for name, text := range map[string]string{"a/b/settings": "host", "app.pid": "1", "large": strings.Repeat("x", 2<<20)} {
		noError(t, os.WriteFile("/run/app/"+name, []byte(text), 0o644))
	}
	noError(t, errors.Join(syscall.Mkfifo("/run/app/agent", 0o644), syscall.Mkfifo("/run/app/other", 0o644)))
	const script = `cd /run/app; echo ready saw=$(cat a/b/settings),$(wc -c <large),$(ls | tr '\n' ,); echo node | tee a/b/settings new`
	look := func(when, want string) {
		p := startScript(t, nodes[0], nodes[0].ID, script)
		<-p.Exited()
		if saw := readyFieldsOf(t, p)["saw"]; saw != want {
			t.Errorf("%s, the node saw %q, want %q", when, saw, want)
		}
	}
	look("at first", "host,2097152,a,agent,large,")
	look("after a restart", "node,2097152,a,agent,large,new,")
	noError(t, s.network.shutDown(nodes))
	look("after a reboot", "host,2097152,a,agent,large,")
}

func TestMachines_WriteBesideManyFilesBelowRun(t *testing.T) {
	t.Parallel()
	s, nodes := onMachines(t, &system.System{Env: map[string]string{"STATE": "/run/app/named/new"}})
	if s == nil {
		return
	}
	noError(t, syscall.Mount("tmpfs", "/run", "tmpfs", 0, ""))
	for folder, files := range map[string]int{"/run/app/a/deep/": 100, "/run/app/named/": 150, "/run/app/small/": 1} {
		noError(t, os.MkdirAll(folder, 0o755))
		for i := range files {
			noError(t, os.WriteFile(folder+strconv.Itoa(i), nil, 0o644))
		}
	}
	noError(t, syscall.Utimes("/run/app/small/0", []syscall.Timeval{{Sec: 7}, {Sec: 7}}))
	p := startScript(t, nodes[0], nodes[0].ID, `cd /run/app; touch named/new small/new; echo ready saw=$?,$(stat -c %Y small/0)`)
	<-p.Exited()
	if saw := readyFieldsOf(t, p)["saw"]; saw != "0,7" {
		t.Errorf("the status of the writes and the time of a file are %s, want 0,7", saw)
	}
}
