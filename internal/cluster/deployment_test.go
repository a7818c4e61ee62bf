package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// deployed is a system of shell commands. Its processes are ready once they have written a file.
const deployed = `
name: deployed
install: apt-get install deployed
nodes: 2
ports: [client]
client: {driver: redis, url: "redis://${listen.client}"}
command: [sh, -c, 'echo $$ > pid; exec sleep 600']
ready: {run: [cat, "${dir}/pid"]}
`

func startDeployed(t *testing.T, more string, change func(*Options)) (*Cluster, error) {
	t.Helper()
	sys, err := system.Parse("deployed.yaml", []byte(deployed+more))
	if err != nil {
		t.Fatal(err)
	}
	opts := fakeOptions(t.TempDir(), fakeBin(t), newFakeLinks())
	opts.System, opts.Nodes = sys, sys.Nodes
	if change != nil {
		change(&opts)
	}
	c, err := Start(t.Context(), opts)
	if err == nil {
		t.Cleanup(func() { noError(t, c.Close()) })
	}
	return c, err
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantFile(t *testing.T, c *Cluster, name, want string) {
	t.Helper()
	if text, err := os.ReadFile(filepath.Join(c.opts.Dir, name)); string(text) != want {
		t.Errorf("%s has %q (%v), want %q", name, text, err, want)
	}
}

func TestInit_RunsOnceInTheOrderOfTheRoles(t *testing.T) {
	const more = `
init: [{run: [sh, -c, 'ls data; echo ${role} >> ../order']}]
files: {data/each: x}
files_once: {once: "${source.name}"}
roles:
  source: {nodes: 2}
  copy:
    nodes: rest
    init:
      - run: [cp, "${source.dir}/pid", data/copied]
      - {run: [sh, -c, 'test -e tried || ! touch tried'], repeat: true}
setup:
  - {run: [echo, '{"id": 7}'], save: {id: json.id}}
  - run: [sh, -c, 'echo ${id} >> ${dir}/setup']
`
	c, err := startDeployed(t, more, nil)
	noError(t, err)
	wantFile(t, c, "n1/once", "n2")
	wantFile(t, c, "n1/init.stdout.log", "") // the data directory was empty
	noError(t, os.WriteFile(filepath.Join(c.opts.Dir, "n1/once"), []byte("changed"), 0o644))
	noError(t, c.Restart(t.Context(), []string{"n1"}))
	noError(t, c.Close())
	c, err = startDeployed(t, more, func(o *Options) { o.Dir = c.opts.Dir })
	noError(t, err)
	wantFile(t, c, "order", "source\ncopy\n")
	wantFile(t, c, "n1/once", "changed")
	wantFile(t, c, "n1/setup", "7\n")

	noError(t, c.Kill([]string{"n1"}))
	noError(t, c.Wipe([]string{"n1"}, nil))
	noError(t, c.Join(t.Context(), []string{"n1"}))
	wantFile(t, c, "order", "source\ncopy\ncopy\n")
	wantFile(t, c, "n1/once", "n2")
}

func TestStart_SaysWhatWentWrongInADeployment(t *testing.T) {
	for more, want := range map[string]string{
		`init: [{run: [sh, -c, 'echo no locale >&2; exit 3']}]`:                           "exit status 3: no locale",
		`processes: {side: {command: [sh, -c, 'echo bad; exit 1'], ready: {output: up}}}`: "the process side of n1 ended before it was ready",
		`setup: [{run: [echo, never], ok: "false", refused: body contains "never"}]`:      "the setup was refused",
	} {
		_, err := startDeployed(t, more, nil)
		if _, settings := errors.AsType[*SettingsError](err); !settings || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want an error in the settings with %q", more, err, want)
		}
	}
}

func TestStart_ACrashIsNoRefusal(t *testing.T) {
	_, err := startDeployed(t, `processes: {side: {command: [sh, -c, 'kill -SEGV $$'], ready: {output: up}}}`, nil)
	if _, settings := errors.AsType[*SettingsError](err); settings || err == nil || !strings.Contains(err.Error(), "segmentation fault") {
		t.Errorf("got %v, want a crash that is not blamed on the settings", err)
	}
}

func TestInstalled_NamesThePackage(t *testing.T) {
	for _, more := range []string{
		"init: [{run: [absent-program]}]", "processes: {side: {command: [absent-program]}}", "status: [{run: [/absent/absent-program]}]",
		"setup: [{run: [absent-program]}]", "roles: {all_nodes: {nodes: rest, init: [{run: [absent-program]}]}}",
	} {
		sys, err := system.Parse("f", []byte(deployed+more))
		noError(t, err)
		if err := Installed(sys, ""); err == nil || !strings.HasSuffix(err.Error(), "absent-program is not installed: run apt-get install deployed") {
			t.Errorf("%s: %v", more, err)
		}
	}
}

func TestProgram_PrefersTheHighestVersion(t *testing.T) {
	dir := t.TempDir()
	for _, version := range []string{"9", "15", "12"} {
		noError(t, os.Mkdir(filepath.Join(dir, version), 0o755))
		noError(t, os.WriteFile(filepath.Join(dir, version, "sh"), nil, 0o755))
	}
	if path, err := Program(&system.System{Path: []string{dir + "/*"}}, "sh", ""); path != dir+"/15/sh" {
		t.Errorf("found %q, %v", path, err)
	}
}

func TestParts_FaultsHitAllProcessesOrOne(t *testing.T) {
	c, err := startDeployed(t, `processes: {side: {command: [sh, -c, 'echo up; exec sleep 600'], ready: {output: up}}}`, nil)
	noError(t, err)
	n, parts := c.nodes[0], c.Parts()
	main, side, n1 := []Part{{"n1", "main"}}, []Part{{"n1", "side"}}, []string{"n1"}
	for _, step := range []struct {
		name string
		do   func() error
		want string // of the main process and the side, as the kernel shows them: running, paused or down
	}{
		{"pause the side", func() error { return parts.Pause(t.Context(), side) }, "rp"},
		{"kill the main process", func() error { return parts.Kill(main) }, "dp"},
		{"resume the side", func() error { return parts.Resume(side) }, "dr"},
		{"restart the main process", func() error { return parts.Restart(t.Context(), main) }, "rr"},
		{"pause the node", func() error { return c.Pause(t.Context(), n1) }, "pp"},
		{"resume the node", func() error { return c.Resume(n1) }, "rr"},
		{"stop the side", func() error { return parts.Stop(t.Context(), side) }, "rd"},
		{"restart the node", func() error { return c.Restart(t.Context(), n1) }, "rr"},
		{"kill the node", func() error { return c.Kill(n1) }, "dd"},
	} {
		noError(t, step.do())
		got := ""
		for _, p := range []host.Process{n.process, n.sides[0].process} {
			switch stateOf(p.Pid()) {
			case "ended":
				got += "d"
			case "T":
				got += "p"
			default:
				got += "r"
			}
		}
		if got != step.want {
			t.Fatalf("%s: the processes are %s, want %s", step.name, got, step.want)
		}
	}
	wantFile(t, c, "n1/side.stdout.log", "up\nup\n")
	other := c.nodes[1].sides[0]
	noError(t, syscall.Kill(other.process.Pid(), syscall.SIGKILL))
	<-other.ended
	if exits := c.Unexpected(); len(exits) != 1 || exits[0].Node != "n2" || exits[0].Process != "side" || c.State("n2") != Running {
		t.Errorf("unexpected exits: %+v, want that of the side of n2", exits)
	}
	if down := parts.In(Down); !slices.Equal(down, []Part{main[0], side[0], {"n2", "side"}}) {
		t.Errorf("down: %v", down)
	}
}

func TestLeader_ComesFromACommandOrARole(t *testing.T) {
	for _, more := range []string{
		`status: [{run: [echo, "number: ${number}"], leader: number == 2}]`,
		"roles: {primary: {nodes: 2}}\nfixed_leader: primary",
	} {
		c, err := startDeployed(t, more, nil)
		noError(t, err)
		noError(t, c.Await(t.Context(), "n2 to lead", func(s Snapshot) bool { return s.Leader() == "n2" }))
		noError(t, c.Kill([]string{"n2"}))
		if leader := c.Snapshot().Leader(); leader != "" {
			t.Errorf("%s: %s leads while n2 is down", more, leader)
		}
		noError(t, c.Restart(t.Context(), []string{"n2"}))
		noError(t, c.Await(t.Context(), "n2 to lead again", func(s Snapshot) bool { return s.Leader() == "n2" }))
	}
}
