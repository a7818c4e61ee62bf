package walls

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders of internal from the top down. A package imports from its own folder and from those after it.
func layers() []string {
	return []string{
		"command", "launch", "campaignview", "hunt", "checklist", "campaign", "trial", "report", "runner", "judge", "plan", "cluster", "runfolder",
		"system", "driver", "workload", "check", "evidence", "network", "instrument", "base",
	}
}

// shared lists the packages of pkg/harness that internal may import. Users implement or read their types, so they are no aliases.
func shared() []string {
	return []string{"pkg/harness/load", "pkg/harness/record", "pkg/harness/labnode/node"}
}

// ban is an import that the layers would allow. "from" is one package, or with /... also those below it.
type ban struct{ from, folders, why string }

func bans() []ban {
	return []ban{
		{"network", "network", "it must not know its implementations"},
		{"cluster/host", "cluster/host", "the interface knows none of its implementations"},
		{"instrument/tracer", "instrument/breakpoint instrument/clock instrument/disk", "it knows none of its tools"},
		{"check/...", "instrument network", "a check is a pure function of the run"},
		{"runner/testcmd", "check judge plan", "it records, and judges nothing"},
		{"runner/...", "judge", "it records, and judges nothing"},
		{"runner/recording", "runner/app runner/child runner/testcmd", "it records any kind of system, in any process"},
		{"runner/app", "runner/child runner/recording", "the runner gives it what it needs of the run"},
		{"runner/child", "plan runfolder runner", "its callers define what the child does"},
		{"judge", "cluster/action cluster/host driver network/route network/web", "it knows a run only from its folder"},
		{"command/validate", "cluster/action cluster/host runner/testcmd", "it knows a run only from its folder"},
		{"hunt", "cluster", "package trial runs its plans"},
		{"checklist/...", "cluster", "package trial runs its plans"},
		{"campaign", "cluster", "package trial runs its plans"},
		{"campaign/findings", "cluster", "package trial runs its plans"},
		{"report/view", "runner", "it shows a run, and starts none"},
	}
}

func withinAny(name, folders string) bool {
	return slices.ContainsFunc(strings.Fields(folders), func(folder string) bool { return within(name, folder) })
}

// layerOf returns the index of a package's folder in layers; -1 if it has none.
func layerOf(name string) int {
	folder, _, _ := strings.Cut(name, "/")
	return slices.Index(layers(), folder)
}

// objection says why a package of internal must not import a folder of the module; "" if it may.
func objection(from, dir string) string {
	to, internal := strings.CutPrefix(dir, "internal/")
	switch {
	case from == "driver/raftnode" && dir == "pkg/kv/client": // it uses the client as an application does
		return ""
	case from == "command/observer" && dir == "pkg/kv/overview": // it reads /v1/nodes as raftnode status does
		return ""
	case withinAny(dir, "pkg/raft pkg/kv mutants"):
		return "the harness must test nodes only through their processes and APIs"
	case within(dir, "pkg/harness") && !slices.Contains(shared(), dir):
		return "that package is for users: import the one in internal"
	case !internal:
		return ""
	case layerOf(to) < layerOf(from):
		return "that is in a higher layer"
	case to == "driver/released":
		return "that package is for programs outside the harness: call package builtin"
	case from == "judge" && to == "driver/registry", within(from, "check") && to == "network/request": // for their names and records
		return ""
	case to == "runner" && withinAny(from, "hunt checklist campaign command/validate"):
		return "it starts runs only through package trial"
	}
	for _, b := range bans() {
		folder, deep := strings.CutSuffix(b.from, "/...")
		applies := from == folder || (deep && within(from, folder))
		if applies && withinAny(to, b.folders) {
			return b.why
		}
	}
	return ""
}

func TestWalls_Layers(t *testing.T) {
	for _, s := range sources(t) {
		from, internal := strings.CutPrefix(s.dir(), "internal/")
		if !internal || s.isTest() {
			continue
		}
		for _, spec := range s.file.Imports {
			dir, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "whitewater/")
			if ours && objection(from, dir) != "" {
				t.Errorf("%s imports %s, but %s", s.path, dir, objection(from, dir))
			}
		}
	}
}

func TestWalls_EveryFolderIsALayer(t *testing.T) {
	entries, err := os.ReadDir(root + "/internal")
	if err != nil {
		t.Fatal(err)
	}
	var folders []string
	for _, entry := range entries {
		folders = append(folders, entry.Name())
	}
	if want := slices.Sorted(slices.Values(layers())); !slices.Equal(folders, want) {
		t.Errorf("internal has %v, want %v", folders, want)
	}
}

func TestWalls_LayersObject(t *testing.T) {
	for from, dir := range map[string]string{
		"judge": "internal/runner", "runner": "internal/judge", "check/set": "internal/instrument/tracer", "report/view": "pkg/raft",
		"plan": "pkg/harness/system", "base/shell": "internal/instrument/skip", "check/txn": "internal/network/dns",
		"runner/testcmd": "internal/judge", "launch": "internal/driver/released", "runner/app": "internal/runner/recording",
		"checklist/survey": "internal/hunt", "campaign/campaignfolder": "internal/checklist/survey", "checklist": "internal/runner",
	} {
		if objection(from, dir) == "" {
			t.Errorf("%s may import %s", from, dir)
		}
	}
}
