package draw_test

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"whitewater/examples"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func example(t *testing.T, file string) *system.System {
	t.Helper()
	text, err := examples.Files.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	sys, err := system.Parse(file, text)
	if err != nil {
		t.Fatal(err)
	}
	return sys
}

func known() repertoire.Known {
	k := repertoire.Known{Lines: []string{"became leader"}, SurveyChance: 0.3, Functions: stage.Functions{}}
	for _, situation := range []string{"leader", "follower", "all", "in-election", "on-return"} {
		k.Functions[situation] = []stage.Function{{Name: "wal.(*Log).Append", Promise: 1}}
	}
	for _, during := range []string{"", "restart", "first-start", "snapshot", "add"} {
		k.Points = append(k.Points, stage.Point{Point: runfolder.Point{Call: "sync", File: "log/*.wal", During: during}})
	}
	return k
}

// fewSeeds returns a number of seeds, of which the quick suite takes a tenth.
func fewSeeds(all uint64) uint64 {
	if testing.Short() {
		return (all + 9) / 10
	}
	return all
}

// needManySeeds skips a search for rare plans in the quick suite.
func needManySeeds(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("it needs many seeds")
	}
}

// faultsOf returns the kinds of the faults in a plan.
func faultsOf(p *plan.Plan) (kinds []string) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		if _, ok := st.Action.(stage.Fault); ok {
			kinds = append(kinds, st.Key())
		}
	})
	return kinds
}

func TestPlan_SuitsEveryShippedSystem(t *testing.T) {
	files, _ := fs.Glob(examples.Files, "*.yaml")
	for i, file := range files {
		d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, file)}}
		kinds, _ := d.Faults()
		for seed := uint64(100 * i); seed < uint64(100*i)+fewSeeds(10); seed++ {
			p, err := d.Plan(seed, []repertoire.Known{{}, known()}[min((seed+uint64(i))%5, 1)])
			if (seed+uint64(i))%10 == 9 {
				p, err = d.Fixed(seed)
			}
			if err != nil {
				t.Fatalf("%s, seed %d: %v", file, seed, err)
			}
			if missing := p.Missing(d.System); len(missing) > 0 || p.NeedsProxy(d.System) || !p.BestEffort {
				t.Errorf("%s, seed %d: the plan needs %v, or the proxy, or has no best_effort", file, seed, missing)
			}
			for _, kind := range faultsOf(p) {
				if !slices.Contains(kinds, kind) {
					t.Errorf("%s, seed %d: the fault %s is not among %v", file, seed, kind, kinds)
				}
			}
			plan.Walk(p.Timeline, func(st *plan.Step) {
				if disk, ok := st.Action.(*fault.Disk); ok && (disk.LostSyncs || slices.Contains([]string{"sync", "write-back"}, disk.Error) && !d.System.Has(system.SurvivesFailedSync)) {
					t.Errorf("%s, seed %d: the system does not promise to survive %+v", file, seed, disk)
				}
				if f, ok := st.Action.(*fault.Failpoint); ok && f.Call == "sync" && f.Then == "error" && !d.System.Has(system.SurvivesFailedSync) {
					t.Errorf("%s, seed %d: the system does not promise to survive a failed sync", file, seed)
				}
			})
		}
	}
}

func TestPlan_ReachesEveryFault(t *testing.T) {
	needManySeeds(t)
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "raftnode.yaml")}}
	left, unavailable := d.Faults()
	maps.DeleteFunc(unavailable, func(kind, _ string) bool { return kind == "dns" || kind == "readdress" || kind == "request" }) // these need services
	if len(unavailable) > 0 || len(left) < 10 {
		t.Fatalf("raftnode has the faults %v, and lacks %v", left, unavailable)
	}
	for seed := uint64(1); seed <= 500 && len(left) > 0; seed++ {
		p, err := d.Plan(seed, known())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		left = slices.DeleteFunc(left, func(kind string) bool { return slices.Contains(faultsOf(p), kind) })
	}
	if len(left) > 0 {
		t.Errorf("no plan has %v", left)
	}
}

func TestPlan_SomeNeverLetAllNodesMeet(t *testing.T) {
	needManySeeds(t)
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "raftnode.yaml")}}
	for seed := uint64(1); seed <= 300; seed++ {
		p, err := d.Plan(seed, known())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		open, cuts, gaps := 0, 0, 0
		for _, st := range p.Timeline {
			if heal, ok := st.Action.(*fault.Heal); ok && strings.HasPrefix(string(*heal), "partition-") {
				open--
			} else if st.Key() == "partition" {
				if open++; open == 1 {
					gaps++
				}
				cuts++
			}
		}
		if cuts >= 5 && gaps == 1 && slices.Contains(faultsOf(p), "power") {
			return
		}
	}
	t.Error("no plan moves a cut from node to node, with power losses in between")
}

func TestPlan_SomeCrashAtOnePointManyTimes(t *testing.T) {
	needManySeeds(t)
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "etcd.yaml")}}
	for seed := uint64(1); seed <= 400; seed++ {
		p, err := d.Plan(seed, known())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		crashes := 0
		for i, st := range p.Timeline[1:] {
			heal, follows := p.Timeline[i].Action.(*fault.Heal)
			if f, ok := st.Action.(*fault.Failpoint); ok && f.After && f.During == "" && follows && strings.HasPrefix(string(*heal), "pause-") {
				crashes++
			}
		}
		if crashes >= 10 {
			return
		}
	}
	t.Error("no plan crashes a node ten times while it catches up")
}

func TestPlan_DependsOnlyOnItsSeed(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: example(t, "etcd.yaml")}}
	text := func(seed uint64) []byte {
		p, err := d.Plan(seed, known())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		return p.Source()
	}
	if first := text(1); !bytes.Equal(first, text(1)) || bytes.Equal(first, text(2)) {
		t.Errorf("the same seed must give the same plan, and another seed another one:\n%s", first)
	}
}

func TestFaults_OnlyWhatIsPromisedAndPossible(t *testing.T) {
	sys := example(t, "etcd.yaml")
	sys.Volatile = true
	kinds, why := draw.Drawer{Repertoire: repertoire.Repertoire{System: sys, NoClocks: errors.New("no clock")}}.Faults()
	if want := []string{"partition", "pause", "toxic"}; !slices.Equal(kinds, want) || why["clock"] != "no clock" || why["kill"] == "" {
		t.Errorf("got %v, want %v; left out: %v", kinds, want, why)
	}
}

// Maelstrom's nodes get no fault that they need not survive, and some plans end during a cut.
func TestPlan_SuitsMaelstromsNodes(t *testing.T) {
	sys, err := system.Parse("node.yaml", []byte(
		"{name: node, ports: [peer], peer: peer, protocol: msgpack-rpc, command: [x], client: {driver: maelstrom, url: x, workload: g-counter}}"))
	if err != nil {
		t.Fatal(err)
	}
	endsInACut := false
	for seed := range checktest.Seeds(40) {
		p, err := draw.Drawer{Repertoire: repertoire.Repertoire{System: sys}}.Plan(seed, known())
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		forbidden := slices.ContainsFunc(faultsOf(p), func(kind string) bool { return kind == "duplicate" || kind == "clock" })
		if forbidden || len(p.Missing(sys)) > 0 || p.Load.Workload != "g-counter" {
			t.Errorf("seed %d:\n%s", seed, p.Source())
		}
		n := len(p.Timeline)
		endsInACut = endsInACut || n > 2 && p.Timeline[n-2].Key() == "partition"
	}
	if !endsInACut {
		t.Error("no plan ends during a cut")
	}
}
