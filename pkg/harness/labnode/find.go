package labnode

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// lab is the code of a lab.
type lab struct {
	Module string // path of its module, such as 6.5840
	Root   string // folder with go.mod
	raft   folder
	labrpc folder
	saves  folder // the package that defines Persister
}

// folder is one package.
type folder struct {
	path  string // import path
	name  string // package name
	dir   string
	files map[string]*ast.File // by name; without tests
	fset  *token.FileSet
}

// find finds the lab's packages, beginning with the folder of package raft. Its errors say what is missing there.
func find(ctx context.Context, dir string) (*lab, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if dir, err = filepath.EvalSymlinks(dir); err != nil { // the go command resolves symbolic links, too
		return nil, err
	}
	l := &lab{}
	if l.Root, l.Module, err = moduleOf(ctx, dir); err != nil {
		return nil, err
	}
	if l.raft, err = l.read(dir); err != nil {
		return nil, err
	}
	file, makes := l.raft.function("Make", "")
	if makes == nil {
		return nil, fmt.Errorf("%s has no function Make: name the folder with the lab's raft.go", dir)
	}
	params := parameters(makes)
	if len(params) != 4 {
		return nil, wrongMake(makes, l.raft)
	}
	if l.labrpc, err = l.packageOf(file, params[0], "ClientEnd"); err == nil {
		l.saves, err = l.packageOf(file, params[2], "Persister")
	}
	return l, err
}

func wrongMake(makes *ast.FuncDecl, in folder) error {
	return fmt.Errorf("%s: Make must have the lab's parameters: peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg",
		in.fset.Position(makes.Pos()))
}

// moduleOf returns the folder and the name of the module that contains dir.
func moduleOf(ctx context.Context, dir string) (root, module string, err error) {
	file, err := runGo(ctx, dir, "env", "GOMOD")
	if err != nil {
		return "", "", err
	}
	if file = strings.TrimSpace(file); file == "" || file == os.DevNull {
		return "", "", fmt.Errorf("no go.mod in %s or above it: create one in the lab's folder src, with go mod init 6.5840", dir)
	}
	text, err := runGo(ctx, dir, "mod", "edit", "-json", file)
	if err != nil {
		return "", "", err
	}
	var described struct{ Module struct{ Path string } }
	if err := json.Unmarshal([]byte(text), &described); err != nil {
		return "", "", fmt.Errorf("%s: %w", file, err)
	}
	return filepath.Dir(file), described.Module.Path, nil
}

// read parses the package in a folder.
func (l *lab) read(dir string) (folder, error) {
	f := folder{dir: dir, files: map[string]*ast.File{}, fset: token.NewFileSet()}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return f, err
	}
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".go") || strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		file, err := parser.ParseFile(f.fset, filepath.Join(dir, e.Name()), nil, parser.SkipObjectResolution)
		if err != nil {
			return f, err
		}
		f.files[e.Name()], f.name = file, file.Name.Name
	}
	if len(f.files) == 0 {
		return f, fmt.Errorf("%s contains no Go files: name the folder with the lab's raft.go", dir)
	}
	below, err := filepath.Rel(l.Root, dir)
	f.path = path.Join(l.Module, filepath.ToSlash(below))
	return f, err
}

// packageOf returns the package that defines the type of a parameter of Make. "want" is the name that the type must have. A qualified name
// is resolved through the file's imports.
func (l *lab) packageOf(file *ast.File, param ast.Expr, want string) (folder, error) {
	if slice, ok := param.(*ast.ArrayType); ok {
		param = slice.Elt
	}
	if pointer, ok := param.(*ast.StarExpr); ok {
		param = pointer.X
	}
	if name, ok := param.(*ast.Ident); ok && name.Name == want {
		return l.raft, nil
	}
	if qualified, ok := param.(*ast.SelectorExpr); ok && qualified.Sel.Name == want {
		name := qualified.X.(*ast.Ident).Name
		for _, spec := range file.Imports {
			path, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return folder{}, err
			}
			below, ours := strings.CutPrefix(path, l.Module+"/")
			if !ours {
				continue
			}
			f, err := l.read(filepath.Join(l.Root, filepath.FromSlash(below)))
			if err != nil {
				return folder{}, err
			}
			if spec.Name != nil && spec.Name.Name == name || spec.Name == nil && f.name == name {
				return f, nil
			}
		}
	}
	_, makes := l.raft.function("Make", "")
	return folder{}, wrongMake(makes, l.raft)
}

// function finds a function and its file. If receiver is not empty, it finds a method of that type instead.
func (f folder) function(name, receiver string) (*ast.File, *ast.FuncDecl) {
	for _, file := range f.sorted() {
		for _, d := range file.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Name.Name == name && receiverOf(fn) == receiver {
				return file, fn
			}
		}
	}
	return nil, nil
}

func (f folder) sorted() []*ast.File {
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
