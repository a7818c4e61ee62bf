package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
)

// onMachines returns a starter and two nodes with machines. Outside a site it runs the test again in one, and returns nil.
func onMachines(t *testing.T, sys *system.System) (*starter, []*Node) {
	t.Helper()
	if _, outside := inSite(t, "-test.run=^"+t.Name()+"$"); outside {
		return nil, nil
	}
	if err := machine.Settle(HostNames(sys, 2)); err != nil {
		t.Fatal(err)
	}
	opts, r := &Options{System: sys, Dir: t.TempDir(), Nodes: 2, Machines: true}, &roster{}
	s := &starter{opts: opts, roster: r, launcher: local.NewLauncher()}
	noError(t, s.place())
	s.network = &wiring{opts: opts, layout: layoutOf(opts, r.nodes)}
	if err := s.network.start(t.Context(), s.launcher); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		s.launcher.Close()
		for _, n := range r.nodes {
			noError(t, n.host.Close())
		}
		if err := s.network.close(); err != nil {
			t.Error(err)
		}
	})
	return s, r.nodes
}

func startScript(t *testing.T, n *Node, name, script string) host.Process {
	t.Helper()
	if err := n.writeFiles(nil); err != nil {
		t.Fatal(err)
	}
	p, err := n.start(host.Command{Name: name, Main: name == n.ID, Program: "sh", Args: []string{"-c", script}})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func readyFieldsOf(t *testing.T, p host.Process) map[string]string {
	t.Helper()
	fields, err := p.AwaitReady(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return fields
}

func TestMachines_ShareNothingButFiles(t *testing.T) {
	s, nodes := onMachines(t, &system.System{Ports: []string{"client"}, PortNumbers: map[string]int{"client": 5432}, OrdinaryUser: true})
	if s == nil {
		return
	}
	const script = `read -r own _ </proc/self/stat; touch "$HOME/made"
echo ready host=$(uname -n) user=$(id -un) proc=$((own - $$)) n2=$(getent hosts n2) shm=$(ls /dev/shm; touch /dev/shm/x) \
	$(for kind in net pid mnt ipc; do echo $kind=$(readlink /proc/self/ns/$kind); done)`
	first, second := readyFieldsOf(t, startScript(t, nodes[0], "a", script)), readyFieldsOf(t, startScript(t, nodes[1], "b", script))
	again := readyFieldsOf(t, startScript(t, nodes[0], "c", script))
	for key, want := range map[string]string{"host": "n2", "user": "nobody", "proc": "0", "n2": lan.Address(1).String(), "shm": ""} {
		if second[key] != want {
			t.Errorf("n2 sees %s=%s, want %s", key, second[key], want)
		}
	}
	for _, kind := range []string{"net", "pid", "mnt", "ipc"} {
		if first[kind] == second[kind] || first[kind] != again[kind] {
			t.Errorf("n1 has %s and then %s, and n2 has %s", first[kind], again[kind], second[kind])
		}
	}
	if _, err := os.Stat(filepath.Join(nodes[1].Dir, "made")); err != nil {
		t.Error(err)
	}
	if got, want := nodes[1].place.Listen["client"], fmt.Sprint(lan.Address(1), ":5432"); got != want {
		t.Errorf("n2 listens on %s, want %s", got, want)
	}
}

// Without a machine, nothing shows whose such a process is.
func TestMachines_FindADaemonWithoutAnyTrace(t *testing.T) {
	s, nodes := onMachines(t, &system.System{})
	if s == nil {
		return
	}
	// The substitution ends when the daemon has left its parent and its group, and has closed its output.
	p := startScript(t, nodes[0], "n1", `: $(env -i setsid sh -c 'exec sleep 600 >/dev/null 2>&1' &); echo ready .; exec sleep 600`)
	readyFieldsOf(t, p)
	side := startScript(t, nodes[0], "side", `: $(setsid sh -c 'exec sleep 600 >/dev/null 2>&1' &); echo ready .; exec sleep 600`)
	readyFieldsOf(t, side)
	members := p.Members()
	members = slices.DeleteFunc(members, func(id int) bool { return id == p.Pid() })
	if len(members) != 1 {
		t.Fatalf("the node has the further processes %+v, want its own daemon", members)
	}
	daemon := members[0]
	if err := p.Pause(t.Context()); err != nil || stateOf(daemon) != "T" && stateOf(daemon) != "D" {
		t.Errorf("after a pause it is in state %s: %v", stateOf(daemon), err)
	}
	if err := p.Kill(); err != nil || stateOf(daemon) != "ended" {
		t.Errorf("after a kill it is in state %s: %v", stateOf(daemon), err)
	}
	if left := side.Members(); len(left) != 2 {
		t.Errorf("of the other command and its daemon, %+v are left", left)
	}
	nodes[0].host.PowerOff(false)
	<-side.Exited()
}

func TestMachines_ShowAWayThroughTheSharedFiles(t *testing.T) {
	t.Parallel()
	s, nodes := onMachines(t, &system.System{})
	if s == nil {
		return
	}
	shared, processes := filepath.Join(t.TempDir(), "fifo"), map[string][]int{}
	for i, script := range []string{"mkfifo $0; exec 3<>$0", "exec 3>$0"} {
		// Each machine also has a FIFO with the same path in its own /run.
		script = strings.ReplaceAll(script, "$0", shared) + "; mkfifo /run/own; exec 4<>/run/own; echo ready .; exec sleep 600"
		p := startScript(t, nodes[i], nodes[i].ID, script)
		readyFieldsOf(t, p)
		processes[nodes[i].ID] = []int{p.Pid()}
	}
	got := s.network.local.find(&roster{nodes: nodes}, processes, time.Now())
	if want := []Bypass{{Kind: "FIFO", Path: shared, From: "n2", To: "n1"}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
