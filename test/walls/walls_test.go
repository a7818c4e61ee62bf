package walls

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

const root = "../.."

// Limits of style.
const (
	maxFileLines    = 500
	maxDocLines     = 60
	maxCommandLines = 200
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
	err = fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") && path != "." || entry.Name() == "bin" || entry.Name() == "runs" || entry.Name() == "node_modules") {
			return filepath.SkipDir
		}
		if entry.IsDir() || !strings.HasSuffix(path, ".go") {
			return nil
		}
		text, err := os.ReadFile(filepath.Join(root, path))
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

// TestWalls_NoPlantedBugs: the source does not mention the bugs that are planted to test the checks. The harness may: it runs them.
func TestWalls_NoPlantedBugs(t *testing.T) {
	mayPlant := []string{"mutants", "scenarios", "cmd/harness", "pkg/harness", "internal/cluster", "internal/report", "internal/system", "internal/plan", "internal/runner", "internal/launch", "bench/benchhunt", "scripts/runtests"}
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

// TestWalls_Size keeps each file to one job.
func TestWalls_Size(t *testing.T) {
	for _, s := range sources(t) {
		limit := maxFileLines
		if strings.HasPrefix(s.path, "cmd/") && !s.isTest() {
			limit = maxCommandLines
		}
		if s.lines > limit && !s.isGenerated() {
			t.Errorf("%s has %d lines, at most %d: split the file", s.path, s.lines, limit)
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

// TestWalls_DocsNameNoLostFiles: each Go file that a doc.go names exists.
func TestWalls_DocsNameNoLostFiles(t *testing.T) {
	all := sources(t)
	for _, s := range all {
		if filepath.Base(s.path) != "doc.go" {
			continue
		}
		for _, name := range regexp.MustCompile(`\b\w+\.go\b`).FindAllString(s.file.Doc.Text(), -1) {
			if !slices.ContainsFunc(all, func(other source) bool { return filepath.Base(other.path) == name }) {
				t.Errorf("%s names %s, which does not exist", s.path, name)
			}
		}
	}
}

// TestWalls_Habits forbids init functions, packages such as util, and sleeps in tests that can await an event.
func TestWalls_Habits(t *testing.T) {
	const onlyInit = "internal/driver/released/asker.go" // a released method needs it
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
			if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv == nil && function.Name.Name == "init" && s.path != onlyInit {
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
	reached := []string{"internal/report/view", "internal/report/page", "internal/report/terminal", "internal/report/export"}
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
