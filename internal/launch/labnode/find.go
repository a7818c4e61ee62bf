package labnode

import (
	"context"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
)

// lab is the code of a lab.
type lab struct {
	layout
	fset     *token.FileSet
	packages map[string]*folder // package raft and all of the lab that it imports, by folder
	raft     *folder
	labrpc   *folder
	saves    *folder // the package that defines Persister
}

// folder is one package.
type folder struct {
	path  string // import path in the program
	name  string // package name
	dir   string
	files map[string]*ast.File // by name; without tests
}

// find finds the lab's packages, beginning with a path as for [locate]. Its errors say what is missing there.
func find(ctx context.Context, path string) (*lab, error) {
	dir, err := locate(path)
	if err != nil {
		return nil, err
	}
	l := &lab{fset: token.NewFileSet(), packages: map[string]*folder{}}
	if l.raft, err = l.read(dir); err != nil {
		return nil, err
	}
	if l.layout, err = layoutOf(ctx, l.raft); err != nil {
		return nil, err
	}
	if err := l.add(l.raft); err != nil {
		return nil, err
	}
	file, makes := l.raft.function("Make", "")
	if makes == nil {
		return nil, fmt.Errorf("the file with the function Make in %s is not a part of the package: remove its build constraint", dir)
	}
	if params := parameters(makes); len(params) == 4 {
		l.labrpc, l.saves = l.packageOf(file, params[0], "ClientEnd"), l.packageOf(file, params[2], "Persister")
	}
	if l.labrpc == nil || l.saves == nil {
		return nil, fmt.Errorf("%s: Make must have the lab's parameters: peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg",
			l.fset.Position(makes.Pos()))
	}
	return l, nil
}

// read parses the package in a folder.
func (l *lab) read(dir string) (*folder, error) {
	f := &folder{dir: dir, files: map[string]*ast.File{}}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if built, err := build.Default.MatchFile(dir, e.Name()); !isSource(e) || !built && err == nil { // the parser explains an error
			continue
		}
		file, err := parser.ParseFile(l.fset, filepath.Join(dir, e.Name()), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		f.files[e.Name()], f.name = file, file.Name.Name
	}
	return f, nil
}

// add adds a package, and the packages of the lab that it imports.
func (l *lab) add(f *folder) (err error) {
	if f.path, err = l.pathOf(f, len(l.packages)); err != nil {
		return err
	}
	l.packages[f.dir] = f
	for _, spec := range f.imports() {
		dir := l.resolve(importPath(spec), f.dir)
		if base := path.Base(importPath(spec)); dir == "" && (base == "labrpc" || base == "labgob") {
			return fmt.Errorf("%s: package %s was not found: put the course's folder %s into %s",
				l.fset.Position(spec.Pos()), spec.Path.Value, base, l.parent)
		}
		if dir == "" || l.packages[dir] != nil {
			continue
		}
		imported, err := l.read(dir)
		if err != nil {
			return err
		}
		if err := l.add(imported); err != nil {
			return err
		}
	}
	return nil
}

// imported returns the package of the lab that the folder "from" imports with a path, or nil.
func (l *lab) imported(path, from string) *folder { return l.packages[l.resolve(path, from)] }

// packageOf returns the package that defines the type of a parameter of Make, or nil. "want" is the name that the type must have. A
// qualified name is resolved through the file's imports.
func (l *lab) packageOf(file *ast.File, param ast.Expr, want string) *folder {
	if slice, ok := param.(*ast.ArrayType); ok {
		param = slice.Elt
	}
	if pointer, ok := param.(*ast.StarExpr); ok {
		param = pointer.X
	}
	if name, ok := param.(*ast.Ident); ok && name.Name == want {
		return l.raft
	}
	if qualified, ok := param.(*ast.SelectorExpr); ok && qualified.Sel.Name == want {
		name := qualified.X.(*ast.Ident).Name
		for _, spec := range file.Imports {
			f := l.imported(importPath(spec), l.raft.dir)
			if f != nil && (spec.Name != nil && spec.Name.Name == name || spec.Name == nil && f.name == name) {
				return f
			}
		}
	}
	return nil
}

// imports returns the imports of all files.
func (f *folder) imports() (all []*ast.ImportSpec) {
	for _, file := range f.sorted() {
		all = append(all, file.Imports...)
	}
	return all
}

// function finds a function and its file. If receiver is not empty, it finds a method of that type instead.
func (f *folder) function(name, receiver string) (*ast.File, *ast.FuncDecl) {
	for _, file := range f.sorted() {
		for _, d := range file.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Name.Name == name && receiverOf(fn) == receiver {
				return file, fn
			}
		}
	}
	return nil, nil
}

func (f *folder) sorted() []*ast.File {
	var files []*ast.File
	for _, name := range slices.Sorted(maps.Keys(f.files)) {
		files = append(files, f.files[name])
	}
	return files
}

// receiverOf returns the name of the type that a method belongs to, "" for a function.
func receiverOf(fn *ast.FuncDecl) string {
	if fn.Recv == nil {
		return ""
	}
	t := fn.Recv.List[0].Type
	if pointer, ok := t.(*ast.StarExpr); ok {
		t = pointer.X
	}
	if name, ok := t.(*ast.Ident); ok {
		return name.Name
	}
	return ""
}

// parameters returns the type of each parameter.
func parameters(fn *ast.FuncDecl) []ast.Expr {
	var types []ast.Expr
	for _, field := range fn.Type.Params.List {
		for range max(1, len(field.Names)) {
			types = append(types, field.Type)
		}
	}
	return types
}
