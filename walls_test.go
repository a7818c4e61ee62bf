// Package whitewater_test checks import rules, file sizes, package comments and habits of the source.
package whitewater_test

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Limits of style.
const (
	maxFileLines     = 500
	maxFunctionLines = 60
	maxDocLines      = 60
	maxCommandLines  = 200
)

// source is one Go file of the module.
type source struct {
	path  string // slash-separated, from the root
	file  *ast.File
	fset  *token.FileSet
	lines int
	text  []byte
}

func (s source) dir() string  { return filepath.ToSlash(filepath.Dir(s.path)) }
func (s source) isTest() bool { return strings.HasSuffix(s.path, "_test.go") }

func (s source) isGenerated() bool {
	return bytes.Contains(s.text, []byte("\n// Code generated ")) || bytes.HasPrefix(s.text, []byte("// Code generated "))
}

// sources returns all Go files of the module.
func sources(t *testing.T) []source {
	t.Helper()
	all, err := readSources()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 50 {
		t.Fatalf("found only %d Go files: not at the root?", len(all))
	}
	return all
}

var readSources = sync.OnceValues(func() (all []source, err error) {
	err = filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") && path != "." || entry.Name() == "bin" || entry.Name() == "runs") {
			return filepath.SkipDir
		}
		if entry.IsDir() || !strings.HasSuffix(path, ".go") {
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, path, text, parser.ParseComments)
		if err != nil {
			return err
		}
		all = append(all, source{filepath.ToSlash(path), file, fset, bytes.Count(text, []byte("\n")), text})
		return nil
	})
	return all, err
})

// importRule says what the packages below a folder may import of this module. Tests may import anything.
type importRule struct {
	below   string
	allowed []string // prefixes; the folder itself is always allowed
	why     string   // if it is not obvious
}

func (r importRule) String() string {
	text := r.below + " may import only itself"
	if len(r.allowed) > 0 {
		text = r.below + " may import only: " + strings.Join(r.allowed, ", ")
	}
	if r.why != "" {
		text += " (" + r.why + ")"
	}
	return text
}

var importRules = []importRule{
	{"pkg/raft/protocol", nil, "its tests and the simulator run it without clock, disk or network"},
	{"pkg/raft/storage", []string{"pkg/raft/protocol", "pkg/raft/storage/vfs"}, ""},
	{"pkg/raft/storage/vfs", nil, ""},
	{"pkg/raft/sim", []string{"pkg/raft"}, "it must not depend on the services that run on a replica"},
	{"pkg/raft/transport", []string{"pkg/raft", "pkg/wire"}, ""},
	{"pkg/raft/engine", []string{"pkg/raft/protocol"}, "storage and state machine are interfaces, which the simulator replaces"},
	{"pkg/raft", []string{"pkg/raft/engine", "pkg/raft/protocol"}, "storage and transport are interfaces, which tests replace"},
	{"pkg/wire", nil, ""},
	{"pkg/bearer", nil, ""},
	{"pkg/completion", nil, ""},
	{"pkg/certs", nil, ""},
	{"pkg/kv/api", []string{"pkg/bearer", "pkg/wire"}, "clients must not need the parts of a node"},
	{"pkg/kv/client", []string{"pkg/bearer", "pkg/kv/api", "pkg/wire"}, "clients must not need the parts of a node"},
	{"pkg/kv/httpclient", []string{"pkg/bearer"}, "clients must not need the parts of a node"},
	{"pkg/kv", []string{"pkg/bearer", "pkg/kv/api", "pkg/raft"}, ""},
	{"pkg/chaos/match", []string{"pkg/wire"}, ""},
	{"pkg/chaos/stream", nil, ""},
	{"pkg/chaos/random", []string{"pkg/chaos/stream"}, ""},
	{"pkg/chaos/decide", []string{"pkg/chaos/random", "pkg/chaos/stream"}, ""},
	{"pkg/chaos/toxic", []string{"pkg/chaos/random", "pkg/chaos/stream"}, ""},
	{"pkg/chaos/socket", nil, ""},
	{"pkg/chaos/event", nil, ""},
	{"pkg/chaos/process", nil, ""},
	{"pkg/chaos/fault", []string{"pkg/chaos/random", "pkg/chaos/stream", "pkg/chaos/match", "pkg/wire"}, ""},
	{"pkg/chaos/trigger", []string{"pkg/chaos/match", "pkg/wire"}, ""},
	{"pkg/chaos/link", []string{"pkg/chaos/stream", "pkg/chaos/event", "pkg/chaos/fault", "pkg/chaos/match", "pkg/chaos/socket", "pkg/chaos/toxic", "pkg/chaos/trigger", "pkg/wire"}, ""},
	{"pkg/chaos", []string{"pkg/bearer", "pkg/chaos/random", "pkg/chaos/stream", "pkg/chaos/event", "pkg/chaos/fault", "pkg/chaos/link", "pkg/chaos/match", "pkg/chaos/process", "pkg/chaos/socket", "pkg/chaos/toxic", "pkg/chaos/trigger"}, ""},
	{"pkg/chaos/record", []string{"pkg/chaos", "pkg/wire"}, ""},
	{"pkg/chaos/ctl", []string{"pkg/bearer", "pkg/certs", "pkg/chaos", "pkg/completion"}, ""},
	{"pkg/chaos/chaostest", []string{"pkg/chaos"}, ""},
	{"pkg/chaos/witness", []string{"pkg/chaos", "pkg/wire"}, "it must judge Raft by the messages alone, independently of our implementation"},
	{"pkg/harness/maelstrom", []string{"pkg/wire", "pkg/harness/record"}, "it does not know what clients do or what must hold"},
	{"pkg/harness/console/consoletest", []string{"cmd/cmdtest", "examples", "pkg/bearer", "pkg/harness"}, "it is a part of tests"},
	{"pkg/harness/harnesstest", []string{"examples", "internal", "pkg/harness", "scenarios"}, ""},
	{"internal/network", []string{"pkg/chaos", "pkg/harness/record"}, "it must not know its implementations"},
	{"internal/network/lan", []string{"internal/network", "pkg/chaos"}, ""},
	{"internal/network/proxy", []string{"internal/network", "pkg/bearer", "pkg/chaos", "pkg/harness/observe", "pkg/harness/record", "pkg/harness/system"}, ""},
	{"internal/network/relay", []string{"internal/network", "pkg/chaos"}, ""},
	{"internal/network/sidechannel", nil, ""},
	{"internal/command/doctor", []string{"internal/host/ids", "internal/image", "internal/host/machine", "pkg/harness"}, ""},
	{"internal/clock", []string{"internal/tracer"}, ""},
	{"internal/clock/faketime", []string{"internal/clock", "internal/host"}, ""},
	{"internal/tracer", nil, "it knows none of its tools"},
	{"internal/host", []string{"internal/tracer", "internal/cause", "pkg/harness/diskfault", "pkg/harness/system"}, "the interface knows none of its implementations"},
	{"internal/host/local", []string{"internal/cause", "internal/host", "pkg/harness/diskfault", "pkg/harness/system"}, ""},
	{"internal/host/machine", []string{"internal/host", "internal/network/lan"}, ""},
	{"internal/host/ids", nil, ""},
	{"internal/host/container", []string{"internal/host", "internal/image", "pkg/harness/system"}, ""},
	{"internal/image", []string{"internal/host/ids", "pkg/harness/system", "pkg/harness/yamlfile"}, ""},
	{"internal/driver", []string{"internal/driver/named", "internal/driver/route", "internal/driver/web", "internal/workload", "pkg/harness/load", "pkg/harness/yamlfile"}, ""},
	{"internal/driver/named", nil, ""},
	{"internal/driver/route", nil, ""},
	{"internal/driver/web", []string{"internal/driver/route", "pkg/harness/load"}, ""},
	{"internal/driver/drivertest", []string{"internal/driver", "pkg/certs", "pkg/harness/load"}, ""},
	{"internal/driver/maelstrom", []string{"internal/driver", "internal/workload", "pkg/harness/load", "pkg/harness/maelstrom"}, ""},
	{"internal/driver/raftnode", []string{"internal/driver", "pkg/harness/check", "pkg/harness/load", "pkg/kv/client"}, "it tests raftnode's Go client as an application uses it, and needs no part of a node"},
	{"internal/compose", []string{"pkg/harness/system", "pkg/harness/yamlfile"}, ""},
	{"internal/composer", []string{"internal/assertion", "internal/cause", "internal/host", "internal/runfolder", "pkg/harness/record"}, "it records, and judges nothing"},
	{"internal/call", []string{"internal/driver/named", "internal/driver/web", "internal/host", "pkg/harness/driver", "pkg/harness/system"}, ""},
	{"internal/suite", []string{"internal/compose", "internal/composer", "examples", "internal/host/ids", "internal/image", "internal/cause", "internal/plan", "internal/runfolder", "internal/runner", "internal/shell", "internal/workload", "pkg/bearer", "pkg/chaos/ctl", "pkg/harness", "scenarios"}, "it serves all commands, and knows none"},
	{"internal/command/up", []string{"internal/driver/web", "internal/plan", "internal/runner", "internal/shell", "internal/suite", "pkg/bearer", "pkg/harness"}, ""},
	{"internal/command/hunt", []string{"internal/command/doctor", "internal/command/maelstrom", "internal/hunt", "internal/runfolder", "internal/shell", "internal/suite", "pkg/harness"}, ""},
	{"internal/command/scaffold", []string{"internal/shell"}, ""},
	{"examples/orders", nil, "it is a system under test"},
	{"internal/command/lab", []string{"internal/shell", "internal/suite", "pkg/harness"}, ""},
	{"internal/plan/selector", []string{"pkg/harness/record", "pkg/harness/system", "pkg/harness/yamlfile"}, ""},
	{"internal/check", []string{"pkg/chaos/witness", "pkg/harness/load", "pkg/harness/observe", "pkg/harness/record"}, "a check is a pure function of the run"},
	{"internal/command/jepsen/edn", nil, ""},
	{"internal/hunt", []string{"internal/check", "internal/cause", "internal/plan/fault", "internal/hunt/draw", "internal/hunt/huntfolder", "internal/hunt/novelty", "internal/hunt/shrink", "internal/plan", "internal/runfolder", "internal/shell", "internal/plan/stage", "pkg/harness/check"}, "its caller runs the plans"},
	{"internal/hunt/draw", []string{"internal/plan/fault", "internal/plan", "internal/runfolder", "internal/plan/selector", "internal/plan/stage", "internal/plan/step", "internal/workload", "pkg/chaos", "pkg/harness"}, ""},
	{"internal/hunt/shrink", []string{"internal/plan/fault", "internal/plan", "internal/plan/selector", "internal/plan/stage", "internal/plan/step", "pkg/harness"}, ""},
	{"internal/hunt/capacity", nil, ""},
	{"internal/hunt/identity", nil, ""},
	{"internal/hunt/novelty", []string{"internal/runfolder", "internal/plan/selector"}, ""},
	{"internal/command/jepsen", []string{"internal/check", "internal/command/jepsen/edn", "internal/runfolder", "pkg/harness/load", "pkg/harness/view"}, ""},
	{"internal/runfolder", []string{"pkg/harness"}, ""},
	{"internal/plan/stage", []string{"internal/network", "internal/call", "internal/runfolder", "internal/plan/selector", "pkg/bearer", "pkg/chaos", "pkg/harness"}, ""},
	{"internal/plan/fault", []string{"internal/clock", "internal/plan/fault/damage", "internal/network", "internal/runfolder", "internal/plan/selector", "internal/plan/stage", "pkg/chaos", "pkg/harness"}, ""},
	{"internal/plan/step", []string{"internal/plan/fault", "internal/runfolder", "internal/plan/selector", "internal/plan/stage", "pkg/harness"}, ""},
	{"internal/workload", []string{"internal/check", "pkg/harness/load"}, ""},
	{"internal/plan", []string{"internal/check", "internal/plan/selector", "internal/plan/stage", "internal/plan/step", "internal/workload", "pkg/chaos/witness", "pkg/harness"}, ""},
	{"internal/runner", []string{"internal/check/metric", "internal/composer", "internal/driver/route", "internal/assertion", "internal/network", "internal/cause", "internal/plan/fault", "internal/host", "internal/plan", "internal/runfolder", "internal/plan/stage", "internal/plan/step", "internal/version", "internal/workload", "pkg/bearer", "pkg/chaos", "pkg/harness"}, "it records, and judges nothing"},
	{"internal/judge", []string{"internal/assertion", "internal/network", "internal/cause", "internal/check", "internal/plan", "internal/runfolder", "internal/shell", "internal/plan/stage", "internal/workload", "pkg/chaos/witness", "pkg/harness"}, "it knows a run only from its folder"},
	{"internal/command/validate", []string{"internal/check", "internal/judge", "internal/network", "internal/plan", "internal/runfolder", "internal/plan/stage", "internal/suite", "pkg/harness", "scenarios"}, "it knows a run only from its folder"},
	{"internal/hunt/huntfolder", []string{"pkg/harness/check"}, ""},
	{"internal/hunt/huntpage", []string{"internal/hunt", "internal/runfolder", "internal/shell", "pkg/harness"}, ""},
	{"internal/hunt/slurm", []string{"internal/hunt/huntfolder", "internal/shell", "pkg/harness/check"}, ""},
	{"pkg/harness", []string{"internal", "pkg/bearer", "pkg/harness", "pkg/harness/driver", "pkg/harness/maelstrom", "pkg/chaos", "scenarios", "examples"}, "it must test nodes only through their processes and APIs"},
	{"pkg/harness/driver", []string{"internal/driver", "internal/workload", "pkg/harness/load", "pkg/harness/yamlfile"}, ""},
	{"pkg/harness/labnode/node", []string{"pkg/wire"}, "it is a part of the tested nodes"},
	{"mutants", nil, "planted bugs are applied to the source text and must not be linked"},
	{"internal/command/maelstrom", []string{"internal/check", "internal/plan/fault", "internal/plan", "internal/runfolder", "internal/plan/selector", "internal/shell", "internal/plan/stage", "internal/plan/step", "internal/suite", "internal/workload", "pkg/chaos", "pkg/harness"}, ""},
	{"internal/version", nil, ""},
	{"internal/assertion", nil, ""},
	{"internal/cause", nil, ""},
	{"internal/plan/fault/damage", nil, ""},
	{"internal/shell", nil, ""},
	{"internal/symbols", nil, ""},
	{"internal/breakpoint", []string{"internal/symbols", "internal/tracer"}, ""},
	{"internal/logwriter", nil, ""},
	{"cmd/raftnode", []string{"internal/logwriter", "internal/version", "pkg/bearer", "pkg/certs", "pkg/completion", "pkg/raft", "pkg/kv", "pkg/wire"}, ""},
	{"cmd/chaosproxy", []string{"internal/command/proxy"}, ""},
	{"internal/command/proxy", []string{"internal/logwriter", "internal/version", "pkg/bearer", "pkg/certs", "pkg/chaos", "pkg/completion", "pkg/wire"}, "the proxy must work for any system; only the witness knows Raft's messages"},
	{"cmd/harness", []string{"internal", "pkg/bearer", "pkg/completion", "pkg/harness", "pkg/chaos", "scenarios", "schemas", "examples"}, "it must test nodes only through their processes and APIs"},
}

func TestWalls_Imports(t *testing.T) {
	for _, s := range sources(t) {
		if s.isTest() {
			continue
		}
		rule, ok := ruleOf(s.dir())
		for _, spec := range s.file.Imports {
			path := strings.Trim(spec.Path.Value, `"`)
			target, ours := strings.CutPrefix(path, "whitewater/")
			if !ours || !ok {
				continue
			}
			if !rule.allows(target) {
				t.Errorf("%s imports %s, but %s", s.path, path, rule)
			}
		}
	}
}

// ruleOf returns the innermost rule for a folder.
func ruleOf(dir string) (importRule, bool) {
	var best importRule
	for _, r := range importRules {
		if within(dir, r.below) && len(r.below) > len(best.below) {
			best = r
		}
	}
	return best, best.below != ""
}

func within(dir, prefix string) bool { return dir == prefix || strings.HasPrefix(dir, prefix+"/") }

func (r importRule) allows(target string) bool {
	if within(target, r.below) {
		// A package below this folder that has a rule of its own must be in the list, too.
		inner, _ := ruleOf(target)
		return inner.below == r.below || slices.Contains(r.allowed, target)
	}
	return slices.ContainsFunc(r.allowed, func(prefix string) bool { return within(target, prefix) })
}

// TestWalls_NoPlantedBugs: the source does not mention the bugs that are planted to test the checks. The harness may: it runs them.
func TestWalls_NoPlantedBugs(t *testing.T) {
	mayPlant := []string{"mutants", "scenarios", "cmd/harness", "pkg/harness", "internal/plan", "internal/runner", "internal/suite", "scripts/benchhunt", "scripts/runtests"}
	for _, s := range sources(t) {
		if s.isTest() || slices.ContainsFunc(mayPlant, func(dir string) bool { return within(s.dir(), dir) }) {
			continue
		}
		if bytes.Contains(bytes.ToLower(s.text), []byte("mutant")) {
			t.Errorf("%s mentions mutants: put planted bugs into mutants/", s.path)
		}
	}
}

// TestWalls_PureProtocol keeps clocks, goroutines, I/O and shared randomness out of Raft itself.
func TestWalls_PureProtocol(t *testing.T) {
	pure := []string{"cmp", "encoding/binary", "encoding/json", "errors", "fmt", "hash/crc32", "maps", "math", "math/rand/v2", "slices", "sort", "strings", "time", "unicode/utf8"}
	impure := map[string][]string{
		"time": {"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick"},
		"rand": {"Int64N", "IntN", "Float64", "Uint64", "Perm", "Shuffle", "N"},
	}
	for _, s := range sources(t) {
		if s.dir() != "pkg/raft/protocol" || s.isTest() {
			continue
		}
		for _, spec := range s.file.Imports {
			if path := strings.Trim(spec.Path.Value, `"`); !slices.Contains(pure, path) {
				t.Errorf("%s imports %s, which is not on the list of pure packages", s.path, path)
			}
		}
		ast.Inspect(s.file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.GoStmt:
				t.Errorf("%s starts a goroutine", s.fset.Position(node.Pos()))
			case *ast.SelectorExpr:
				if pkg, ok := node.X.(*ast.Ident); ok && pkg.Obj == nil && slices.Contains(impure[pkg.Name], node.Sel.Name) {
					t.Errorf("%s calls %s.%s", s.fset.Position(node.Pos()), pkg.Name, node.Sel.Name)
				}
			}
			return true
		})
	}
}

// TestWalls_Size keeps files and functions readable.
func TestWalls_Size(t *testing.T) {
	for _, s := range sources(t) {
		limit := maxFileLines
		if strings.HasPrefix(s.path, "cmd/") && !s.isTest() {
			limit = maxCommandLines
		}
		if s.lines > limit && !s.isGenerated() {
			t.Errorf("%s has %d lines, at most %d: split the file", s.path, s.lines, limit)
		}
		for _, declaration := range s.file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok || function.Body == nil || s.isTest() {
				continue
			}
			lines := s.fset.Position(function.End()).Line - s.fset.Position(function.Pos()).Line + 1
			if lines > maxFunctionLines {
				t.Errorf("%s: %s has %d lines, at most %d: split the function", s.path, function.Name.Name, lines, maxFunctionLines)
			}
		}
	}
}

// TestWalls_Docs: every package has a doc.go of at most one page.
func TestWalls_Docs(t *testing.T) {
	documented, packages := map[string]int{}, map[string]bool{}
	for _, s := range sources(t) {
		if s.isTest() || s.dir() == "." {
			continue
		}
		packages[s.dir()] = true
		if s.file.Doc != nil && filepath.Base(s.path) == "doc.go" {
			documented[s.dir()] = s.lines
		}
	}
	for dir := range packages {
		switch lines, ok := documented[dir]; {
		case !ok:
			t.Errorf("%s has no doc.go with a package comment", dir)
		case lines > maxDocLines:
			t.Errorf("%s/doc.go has %d lines, at most %d", dir, lines, maxDocLines)
		}
	}
}

// TestWalls_Habits forbids init functions, packages such as util, and sleeps in tests that can await an event.
func TestWalls_Habits(t *testing.T) {
	all := sources(t)
	virtual := map[string]bool{} // packages whose tests run on a virtual clock, which only sleeping moves
	for _, s := range all {
		if s.isTest() && bytes.Contains(s.text, []byte(`"testing/synctest"`)) {
			virtual[s.dir()] = true
		}
	}
	for _, s := range all {
		if slices.Contains([]string{"util", "utils", "common", "helpers", "misc"}, s.file.Name.Name) {
			t.Errorf("%s: name package %s after what is in it", s.path, s.file.Name.Name)
		}
		for _, declaration := range s.file.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv == nil && function.Name.Name == "init" {
				t.Errorf("%s has an init function", s.path)
			}
		}
		if s.isTest() && !virtual[s.dir()] {
			for _, position := range sleeps(s) {
				t.Errorf("%s sleeps in real time: await an event", position)
			}
		}
	}
}

// sleeps are the calls of time.Sleep in a file.
func sleeps(s source) []string {
	var found []string
	ast.Inspect(s.file, func(node ast.Node) bool {
		if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "Sleep" {
			if pkg, ok := selector.X.(*ast.Ident); ok && pkg.Name == "time" {
				found = append(found, fmt.Sprint(s.fset.Position(node.Pos())))
			}
		}
		return true
	})
	return found
}

// TestWalls_ShowingRunsNothing: the packages that show a run do not reach the runner, not even through other packages.
func TestWalls_ShowingRunsNothing(t *testing.T) {
	imports := map[string][]string{}
	for _, s := range sources(t) {
		for _, spec := range s.file.Imports {
			if target, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "whitewater/"); ours && !s.isTest() {
				imports[s.dir()] = append(imports[s.dir()], target)
			}
		}
	}
	reached := []string{"pkg/harness/view", "pkg/harness/page", "pkg/harness/report", "pkg/harness/export"}
	for i := 0; i < len(reached); i++ {
		for _, target := range imports[reached[i]] {
			if target == "internal/runner" {
				t.Errorf("%s imports the runner, and the packages that show a run depend on it", reached[i])
			} else if !slices.Contains(reached, target) {
				reached = append(reached, target)
			}
		}
	}
}

// TestWalls_JudgeReadsOnlyFiles: a verdict cannot depend on a process or a server.
func TestWalls_JudgeReadsOnlyFiles(t *testing.T) {
	for _, s := range sources(t) {
		if !within(s.dir(), "internal/judge") || s.isTest() {
			continue
		}
		for _, spec := range s.file.Imports {
			if path := strings.Trim(spec.Path.Value, `"`); path == "os/exec" || within(path, "net") {
				t.Errorf("%s imports %s, but the judge knows a run only from its folder", s.path, path)
			}
		}
	}
}
