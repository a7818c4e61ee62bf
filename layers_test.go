package whitewater_test

import (
	"slices"
	"strings"
	"testing"
)

// layers orders the harness from the bottom up. A package imports from its own layer and from those below. A name stands for a folder in
// internal, or with H/ in pkg/harness, and for all below it that are not named themselves.
func layers() []struct{ subject, folders string } {
	return []struct{ subject, folders string }{
		{"basics", "assertion cause descriptor logwriter procmaps reexec secret shell sleep symbols version H/jsonlines H/record H/yamlfile"},
		{"instruments", "breakpoint clock command/proxy host/ids leakcheck monotonic network request skip tracer H/diskfault H/labnode/node H/maelstrom"},
		{"observations", "driver/named driver/route driver/web H/load H/observe"},
		{"checks", "check workload H/check"},
		{"clients", "driver H/driver"},
		{"descriptions", "compose image runfolder H/system"},
		{"hosts", "call clock/faketime composer host network/proxy"},
		{"the cluster", "H/cluster"},
		{"plans, and ways into a cluster", "inside plan publish"},
		{"the judge", "judge"},
		{"runs and their reports", "control hunt runner H/console H/export H/labnode H/page H/report H/scenario H/sweep H/view"},
		{"the suite, which serves all commands and knows none", "suite"},
		{"commands and tests", "command compat conformance differential doctest reference upgrade H/console/consoletest H/harnesstest"},
	}
}

// ban is an import that the layers would allow. "from" is one package, or with /... also those below it.
type ban struct{ from, folders, why string }

func bans() []ban {
	return []ban{
		{"network", "network", "it must not know its implementations"},
		{"host", "host", "the interface knows none of its implementations"},
		{"tracer", "breakpoint clock H/diskfault", "it knows none of its tools"},
		{"check/...", "breakpoint clock driver network tracer workload H/diskfault", "a check is a pure function of the run"},
		{"composer", "check H/check", "it records, and judges nothing"},
		{"runner", "judge hunt H/view H/page H/report", "it records, and judges nothing"},
		{"judge", "call composer driver host", "it knows a run only from its folder"},
		{"command/validate", "call composer host runner", "it knows a run only from its folder"},
		{"hunt", "runner H/cluster H/scenario", "its caller runs the plans"},
	}
}

// inHarness returns the name of a folder as layers writes it.
func inHarness(dir string) (name string, is bool) {
	if name, is = strings.CutPrefix(dir, "pkg/harness/"); is {
		return "H/" + name, true
	}
	return strings.CutPrefix(dir, "internal/")
}

func withinAny(name, folders string) bool {
	return slices.ContainsFunc(strings.Fields(folders), func(folder string) bool { return within(name, folder) })
}

// layerOf returns the index of a package's layer; -1 if it has none.
func layerOf(name string) int {
	found, longest := -1, 0
	for i, layer := range layers() {
		for folder := range strings.FieldsSeq(layer.folders) {
			if within(name, folder) && len(folder) > longest {
				found, longest = i, len(folder)
			}
		}
	}
	return found
}

// objection says why a package of the harness must not import a folder; "" if it may.
func objection(from, dir string) string {
	to, is := inHarness(dir)
	switch {
	case from == "driver/raftnode" && dir == "pkg/kv/client", withinAny(from, "compat upgrade"): // they test these as an application uses them
		return ""
	case withinAny(dir, "pkg/raft pkg/kv mutants"):
		return "the harness must test nodes only through their processes and APIs"
	case !is:
		return ""
	case layerOf(to) > layerOf(from):
		return "that is in a higher layer: " + layers()[layerOf(to)].subject
	}
	for _, b := range bans() {
		if folder, deep := strings.CutSuffix(b.from, "/..."); (from == folder || deep && within(from, folder)) && withinAny(to, b.folders) {
			return b.why
		}
	}
	return ""
}

func TestWalls_Layers(t *testing.T) {
	for _, s := range sources(t) {
		from, is := inHarness(s.dir())
		if !is || s.isTest() {
			continue
		}
		if layerOf(from) < 0 {
			t.Errorf("%s is in no layer: add its folder to one", s.path)
			continue
		}
		for _, spec := range s.file.Imports {
			if dir, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "whitewater/"); ours && objection(from, dir) != "" {
				t.Errorf("%s imports %s, but %s", s.path, dir, objection(from, dir))
			}
		}
	}
}

func TestWalls_LayersObject(t *testing.T) {
	for from, dir := range map[string]string{"judge": "internal/runner", "runner": "internal/judge", "check/set": "internal/tracer", "H/view": "pkg/raft"} {
		if objection(from, dir) == "" {
			t.Errorf("%s may import %s", from, dir)
		}
	}
}
