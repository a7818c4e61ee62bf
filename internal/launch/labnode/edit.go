package labnode

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"slices"
	"strconv"
	"strings"
)

// changes are the edits of the lab's files.
type changes struct {
	fset   *token.FileSet
	byFile map[*ast.File]*edits
}

// edits change a file of the lab.
type edits struct {
	file  *token.File
	in    *folder
	parts []replacement
	end   string // is added to the end of the file
}

// replacement replaces a part of a line, which can be empty.
type replacement struct {
	from, to token.Pos
	text     string
}

// of returns the edits of a file.
func (c changes) of(in *folder, file *ast.File) *edits {
	if c.byFile[file] == nil {
		original := fmt.Sprintf("/*line %s*/", c.fset.Position(file.Package)) // for compiler errors and stack traces
		c.byFile[file] = &edits{file: c.fset.File(file.Package), in: in, parts: []replacement{{file.Package, file.Package, original}}}
	}
	return c.byFile[file]
}

// inside inserts text directly after the opening brace of a block or a struct.
func (e *edits) inside(node ast.Node, text string) {
	brace := node.Pos()
	if fields, ok := node.(*ast.FieldList); ok {
		brace = fields.Opening
	}
	e.parts = append(e.parts, replacement{brace + 1, brace + 1, " " + text + ";"})
}

func (e *edits) apply() (string, error) {
	text, err := os.ReadFile(e.file.Name())
	if err != nil {
		return "", err
	}
	slices.SortFunc(e.parts, func(a, b replacement) int { return int(b.from - a.from) })
	for _, p := range e.parts {
		text = slices.Replace(text, e.file.Offset(p.from), e.file.Offset(p.to), []byte(p.text)...)
	}
	return strings.TrimRight(string(text), "\n") + "\n\n" + e.end, nil
}

// changes returns the edits of all files that the program does not use as they are.
func (l *lab) changes() (changes, error) {
	c := changes{l.fset, map[*ast.File]*edits{}}
	if l.module == "" {
		l.moveImports(c)
	}
	return c, cmp.Or(l.remoteCalls(c), l.durableSaves(c))
}

// moveImports makes every file import the copies of the lab's packages.
func (l *lab) moveImports(c changes) {
	for _, f := range l.packages {
		for _, file := range f.files {
			e := c.of(f, file)
			for _, spec := range file.Imports {
				if to := l.imported(importPath(spec), f.dir); to != nil {
					e.parts = append(e.parts, replacement{spec.Path.Pos(), spec.Path.End(), strconv.Quote(to.path)})
				}
			}
		}
	}
}

// remoteCalls makes ClientEnd.Call send its RPC to another process.
func (l *lab) remoteCalls(c changes) error {
	f := l.labrpc
	file, call := f.function("Call", "ClientEnd")
	owner, fields := f.structType("ClientEnd")
	if call == nil || fields == nil || file != owner || len(parameters(call)) != 3 {
		return fmt.Errorf("%s: type ClientEnd and its method Call(svcMeth, args, reply) must be in one file, as in the lab", f.dir)
	}
	names := namesOf(call.Type.Params)
	e := c.of(f, file)
	e.inside(fields, "remote func(string, interface{}, interface{}) bool")
	e.inside(call.Body, fmt.Sprintf("if %[1]s.remote != nil { return %[1]s.remote(%[2]s) }", namesOf(call.Recv)[0], strings.Join(names, ", ")))
	e.end = `// RemoteEnd returns an end whose calls are made by a function.
func RemoteEnd(call func(method string, args, reply interface{}) bool) *ClientEnd { return &ClientEnd{remote: call} }
`
	return nil
}

// durableSaves makes Persister's Save methods wait until the newest state is on the disk.
func (l *lab) durableSaves(c changes) error {
	f := l.saves
	file, fields := f.structType("Persister")
	if fields == nil {
		return fmt.Errorf("%s has no type Persister", f.dir)
	}
	e := c.of(f, file)
	e.inside(fields, "disk func(func() ([]byte, []byte))")
	var saveAll, copies string
	for _, d := range file.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || receiverOf(fn) != "Persister" {
			continue
		}
		params := len(parameters(fn))
		switch {
		case strings.HasPrefix(fn.Name.Name, "Save"):
			e.inside(fn.Body, fmt.Sprintf("defer %s.toDisk()", namesOf(fn.Recv)[0]))
			if params == 2 {
				saveAll = fn.Name.Name
			}
		case params == 0 && fn.Type.Results != nil && isPointerTo(fn.Type.Results.List[0].Type, "Persister"):
			copies = fn.Name.Name
		}
	}
	if saveAll == "" || copies == "" {
		return fmt.Errorf("%s: type Persister must have a method that saves state and snapshot, and one that copies the persister, as in the lab", e.file.Name())
	}
	e.end = fmt.Sprintf(`func (ps *Persister) toDisk() {
	if ps.disk != nil {
		ps.disk(func() ([]byte, []byte) { now := ps.%s(); return now.ReadRaftState(), now.ReadSnapshot() })
	}
}

// DurablePersister returns a persister that begins with a saved state, and saves by a function.
func DurablePersister(state, snapshot []byte, disk func(func() ([]byte, []byte))) *Persister {
	ps := MakePersister()
	if len(state)+len(snapshot) > 0 {
		ps.%s(state, snapshot)
	}
	ps.disk = disk
	return ps
}
`, copies, saveAll)
	return nil
}

// structType returns the fields of a struct, and its file.
func (f *folder) structType(name string) (*ast.File, *ast.FieldList) {
	for _, file := range f.sorted() {
		for _, d := range file.Decls {
			group, ok := d.(*ast.GenDecl)
			if !ok {
				continue
			}
			for _, spec := range group.Specs {
				if t, ok := spec.(*ast.TypeSpec); ok && t.Name.Name == name {
					if s, ok := t.Type.(*ast.StructType); ok {
						return file, s.Fields
					}
				}
			}
		}
	}
	return nil, nil
}

func isPointerTo(t ast.Expr, name string) bool {
	pointer, ok := t.(*ast.StarExpr)
	if !ok {
		return false
	}
	id, ok := pointer.X.(*ast.Ident)
	return ok && id.Name == name
}

func namesOf(fields *ast.FieldList) []string {
	var names []string
	for _, field := range fields.List {
		for _, n := range field.Names {
			names = append(names, n.Name)
		}
	}
	return names
}
