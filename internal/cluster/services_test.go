package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/system"
)

func startServices(t *testing.T, roles string) (*Cluster, error) {
	t.Helper()
	sys, err := system.Parse("shop.yaml", []byte("name: shop\nmachines: false\nclient: {driver: redis, url: 'redis://${listen.a}'}\n"+
		"roles:\n  front: {command: [sh, -c, 'echo up; exec sleep 600'], ports: [a], ready: {output: up}}\n"+roles))
	noError(t, err)
	opts := fakeOptions(t.TempDir(), fakeBin(t), newFakeLinks())
	opts.System, opts.Nodes, opts.Spares = sys, sys.Nodes, 0
	c, err := Start(t.Context(), opts)
	if err == nil {
		t.Cleanup(func() { noError(t, c.Close()) })
	}
	return c, err
}

func TestServices_StartInTheOrderOfTheirDependencies(t *testing.T) {
	t.Parallel()
	c, err := startServices(t, `
  api: {command: [sh, -c, 'echo api >> ../order; echo up; exec sleep 600'], ready: {output: up}, depends_on: {migrate: completed, db: healthy}}
  migrate: {command: [sh, -c, 'echo migrate >> ../order'], once: true, depends_on: {db: healthy}}
  db: {command: [sh, -c, 'until [ -e ../greeted ]; do sleep 0.02; done; echo db >> ../order; echo up; exec sleep 600'], ready: {output: up}}
  greeter: {command: [sh, -c, 'touch ../greeted; exec sleep 600'], depends_on: [db]}
`)
	noError(t, err)
	wantFile(t, c, "order", "db\nmigrate\napi\n")
	noError(t, c.Kill([]string{"api", "db"}))
	if err := c.Restart(t.Context(), []string{"api"}); err == nil || !strings.Contains(err.Error(), "depends on a healthy db: db is down") {
		t.Errorf("a start without the database: %v", err)
	}
	noError(t, c.Restart(t.Context(), []string{"api", "db"}))
	wantFile(t, c, "order", "db\nmigrate\napi\ndb\napi\n")
	if noError(t, c.AwaitHealthy(t.Context())); c.State("migrate") != Absent || len(c.Unexpected()) > 0 {
		t.Errorf("migrate is %s; exits: %v", c.State("migrate"), c.Unexpected())
	}
}

func TestServices_AFailedMigrationEndsTheStart(t *testing.T) {
	t.Parallel()
	_, err := startServices(t, `
  migrate: {command: [sh, -c, 'echo no such table; exit 3'], once: true}
  api: {command: [sleep, "600"], depends_on: {migrate: completed}}
`)
	if _, settings := errors.AsType[*SettingsError](err); !settings || !strings.Contains(err.Error(), "migrate has not completed: exit status 3: no such table") {
		t.Errorf("got %v", err)
	}
}

func TestSupervisor_RestartsAfterExitsButNotAfterFaults(t *testing.T) {
	t.Parallel()
	c, err := startServices(t, `
  worker:
    command: [sh, -c, 'echo >> starts; case $(wc -l < starts) in 1) echo no database; exit 1;; 2) echo "panic: nil map"; exit 2;; esac; echo up; exec sleep 600']
    ready: {output: up}
    restart: on-failure
`)
	noError(t, err)
	noError(t, c.AwaitHealthy(t.Context()))
	noError(t, c.Pause(t.Context(), []string{"worker"}))
	noError(t, c.Stop(t.Context(), []string{"worker"}))
	wantFile(t, c, "worker/starts", "\n\n\n")
	exits := c.Unexpected()
	if len(exits) != 2 || !exits[0].Restarted || exits[0].Crashed || exits[0].Back == 0 || !exits[1].Crashed || c.State("worker") != Down {
		t.Errorf("worker is %s after the exits %+v", c.State("worker"), exits)
	}
}

func TestSupervisor_AServiceThatKeepsExitingIsNotHealthy(t *testing.T) {
	t.Parallel()
	c, err := startServices(t, "  worker: {command: [sh, -c, 'echo no database; exit 1'], restart: always}\n")
	noError(t, err)
	watched := c.nodes[1].process.(*supervisor)
	if l := watched.life.Load(); l.restarts == 0 {
		<-l.replaced
	}
	ctx, cancel := context.WithTimeout(t.Context(), settleTime/2)
	defer cancel()
	if err := c.starter.awaitHealth(ctx, c.nodes[1]); err == nil || !strings.Contains(err.Error(), "last after exit status 1: no database") {
		t.Errorf("got %v", err)
	}
	noError(t, c.Kill([]string{"worker"})) // mostly between two of its processes
}

func TestParts_PauseAloneLetsTheChildrenGoOn(t *testing.T) {
	t.Parallel()
	c, err := startServices(t, "  db: {command: [sh, -c, 'sleep 600 & echo up; wait'], ready: {output: up}}\n")
	noError(t, err)
	noError(t, c.Parts().PauseAlone(t.Context(), []Part{{"db", system.MainProcess}}))
	p := c.nodes[1].process
	if len(p.Members()) != 2 {
		t.Fatalf("the processes are %v", p.Members())
	}
	for _, id := range p.Members() {
		proc, err := procfs.NewProc(id)
		noError(t, err)
		if stat, err := proc.Stat(); err != nil || (stat.State == "T") != (id == p.Pid()) {
			t.Errorf("%s has the state %s (%v)", stat.Comm, stat.State, err)
		}
	}
	noError(t, c.Resume([]string{"db"}))
}

// inSite runs the test or benchmark again in a site, and returns its output. Within the site, it returns false.
func inSite(t testing.TB, args ...string) (said string, outside bool) {
	t.Helper()
	if os.Args[0] == "site" {
		return "", false
	}
	if err := machine.Probe(machine.Machines); err != nil {
		t.Skipf("needs machines: %v", err)
	}
	output, err := machine.Site(append([]string{"site", "-test.timeout=2m"}, args...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return string(output), true
}

func startOnMachines(t testing.TB, roles string) *Cluster {
	t.Helper()
	sys, err := system.Parse("many.yaml", []byte("name: many\nclient: {driver: redis, url: 'redis://${listen.a}'}\nports: [a]\nroles:\n"+roles))
	if err == nil {
		err = machine.Settle(HostNames(sys, sys.Nodes))
	}
	if err != nil {
		t.Fatal(err)
	}
	c, err := Start(t.Context(), Options{System: sys, Dir: t.TempDir(), Nodes: sys.Nodes, Machines: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() }) // the site ends all that is left
	return c
}

func TestServices_HaveHostNames(t *testing.T) {
	t.Parallel()
	if _, outside := inSite(t, "-test.run=^"+t.Name()+"$"); outside {
		return
	}
	c := startOnMachines(t, `
  db: {command: [sh, -c, 'uname -n > name; echo up; exec sleep 600'], ports: [a], ready: {output: up}, hostname: db.internal, aliases: [store]}
  look: {command: [sh, -c, 'for name in db store db.internal; do getent hosts $name; done > found'], once: true}
`)
	wantFile(t, c, "db/name", "db.internal\n")
	if found, err := os.ReadFile(filepath.Join(c.opts.Dir, "look/found")); strings.Count(string(found), c.nodes[0].place.Host+" ") != 3 {
		t.Errorf("the names lead to %q (%v)", found, err)
	}
}

// BenchmarkStart32 starts the most nodes that a system can have. Each only prints a line, so time and memory are those of the harness.
func BenchmarkStart32(b *testing.B) {
	const result = "started in %f ms with %f MiB"
	if os.Args[0] == "site" {
		began := time.Now()
		startOnMachines(b, "  api: {count: 32, command: [sh, -c, 'echo up; exec sleep 600'], ports: [a], ready: {output: up}}\n")
		took, memory := time.Since(began), uint64(0)
		all, _ := procfs.AllProcs() // those of the site
		for _, p := range all {
			if rollup, err := p.ProcSMapsRollup(); err == nil {
				memory += rollup.Pss
			}
		}
		fmt.Printf(result+"\n", took.Seconds()*1000, float64(memory)/(1<<20))
		return
	}
	var sumTime, sumMemory float64
	for b.Loop() {
		said, _ := inSite(b, "-test.run=^$", "-test.bench=^"+b.Name()+"$", "-test.benchtime=1x")
		var took, memory float64
		if _, err := fmt.Sscanf(said[max(0, strings.Index(said, "started in")):], result, &took, &memory); err != nil {
			b.Fatalf("%v\n%s", err, said)
		}
		sumTime, sumMemory = sumTime+took, sumMemory+memory
	}
	b.ReportMetric(sumTime/float64(b.N), "ms/start")
	b.ReportMetric(sumMemory/float64(b.N), "MiB")
}
