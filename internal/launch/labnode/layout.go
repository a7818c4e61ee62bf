package labnode

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/build"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The module into which the packages of a lab without one are copied. Go gives code outside of modules the language of Go 1.21.
const (
	copiedModule = "course"
	copiedGoMod  = "module " + copiedModule + "\n\ngo 1.21\n"
)

// layout says where the packages of a lab are.
type layout struct {
	module string // path of the lab's module, such as 6.5840; "": the lab uses GOPATH or relative imports
	root   string // folder with go.mod
	goroot string

	// Without a module: the import path and the folder that contain labrpc. A repository may have been cloned under any name.
	prefix, parent string
}

// layoutOf finds out how package raft imports the lab's other packages. A go.mod counts only if labrpc is imported from its module.
func layoutOf(ctx context.Context, raft *folder) (layout, error) {
	text, err := runGo(ctx, raft.dir, "env", "GOROOT", "GOMOD")
	if err != nil {
		return layout{}, err
	}
	goroot, file, _ := strings.Cut(strings.TrimSpace(text), "\n")
	l := layout{goroot: goroot, parent: filepath.Dir(raft.dir)}
	labrpc := ""
	for _, spec := range raft.imports() {
		if p := importPath(spec); path.Base(p) == "labrpc" {
			labrpc, l.prefix = p, strings.TrimSuffix(p, "labrpc")
		}
	}
	if file == "" || file == os.DevNull {
		return l, nil
	}
	if text, err = runGo(ctx, raft.dir, "mod", "edit", "-json", file); err != nil {
		return l, err
	}
	var described struct{ Module struct{ Path string } }
	if err := json.Unmarshal([]byte(text), &described); err != nil {
		return l, fmt.Errorf("%s: %w", file, err)
	}
	if labrpc == "" || strings.HasPrefix(labrpc, described.Module.Path+"/") {
		l.module, l.root = described.Module.Path, filepath.Dir(file)
	}
	return l, nil
}

// resolve returns the folder of a package that a file in the folder "from" imports, or "" if the package is not a part of the lab.
func (l layout) resolve(imported, from string) string {
	var candidates []string
	switch below, inModule := strings.CutPrefix(imported, l.module+"/"); {
	case l.module != "" && inModule:
		candidates = []string{filepath.Join(l.root, below)}
	case l.module != "":
	case build.IsLocalImport(imported):
		candidates = []string{filepath.Join(from, imported)}
	case !hasSources(filepath.Join(l.goroot, "src", imported)):
		if below, ok := strings.CutPrefix(imported, l.prefix); ok {
			candidates = []string{filepath.Join(l.parent, below)}
		}
		for dir := from; dir != filepath.Dir(dir); dir = filepath.Dir(dir) { // any of them may be the folder src of a GOPATH
			candidates = append(candidates, filepath.Join(dir, "vendor", imported), filepath.Join(dir, imported))
		}
	}
	if i := slices.IndexFunc(candidates, hasSources); i >= 0 {
		return candidates[i]
	}
	return ""
}

// pathOf returns the import path that a package has in the program. "number" tells copied packages with the same name apart.
func (l layout) pathOf(f *folder, number int) (string, error) {
	if l.module == "" {
		return fmt.Sprintf("%s/%d/%s", copiedModule, number, f.name), nil
	}
	below, err := filepath.Rel(l.root, f.dir)
	return path.Join(l.module, filepath.ToSlash(below)), err
}

func hasSources(dir string) bool {
	entries, _ := os.ReadDir(dir) // a folder that cannot be read has none
	return slices.ContainsFunc(entries, isSource)
}

func importPath(spec *ast.ImportSpec) string {
	p, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
	return p
}
