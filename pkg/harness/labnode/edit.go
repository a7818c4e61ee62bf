package labnode

import (
	"bytes"
	"fmt"
	"go/ast"
	"os"
	"slices"
	"strings"
)

// edits change a file of the lab.
type edits struct {
	file  string // path
	in    folder
	parts []insertion
	end   string // is added to the end of the file
}

// insertion adds text at an offset, within a line.
type insertion struct {
	at   int
	text string
}

func (f folder) edit(file *ast.File) *edits {
	name := f.fset.Position(file.Package).Filename
	return &edits{file: name, in: f, parts: []insertion{{0, "/*line " + name + ":1:1*/"}}} // compiler errors name the original file
}

// inside inserts text directly after the opening brace of a block or a struct.
func (e *edits) inside(node ast.Node, text string) {
	brace := node.Pos()
	if fields, ok := node.(*ast.FieldList); ok {
		brace = fields.Opening
	}
	e.parts = append(e.parts, insertion{e.in.fset.Position(brace).Offset + 1, " " + text + ";"})
}

func (e *edits) apply() ([]byte, error) {
	text, err := os.ReadFile(e.file)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(e.parts, func(a, b insertion) int { return b.at - a.at })
	for _, p := range e.parts {
		text = slices.Insert(text, p.at, []byte(p.text)...)
	}
	return append(bytes.TrimRight(text, "\n"), "\n\n"+e.end...), nil
}

// remoteCalls returns the edits that make ClientEnd.Call send its RPC to another process.
func (l *lab) remoteCalls() (*edits, error) {
	f := l.labrpc
	file, call := f.function("Call", "ClientEnd")
	owner, fields := f.structType("ClientEnd")
	if call == nil || fields == nil || file != owner || len(parameters(call)) != 3 {
		return nil, fmt.Errorf("%s: type ClientEnd and its method Call(svcMeth, args, reply) must be in one file, as in the lab", f.dir)
	}
	names := namesOf(call.Type.Params)
	e := f.edit(file)
	e.inside(fields, "remote func(string, interface{}, interface{}) bool")
	e.inside(call.Body, fmt.Sprintf("if %[1]s.remote != nil { return %[1]s.remote(%[2]s) }", namesOf(call.Recv)[0], strings.Join(names, ", ")))
	e.end = `// RemoteEnd returns an end whose calls are made by a function.
func RemoteEnd(call func(method string, args, reply interface{}) bool) *ClientEnd { return &ClientEnd{remote: call} }
`
	return e, nil
}

// durableSaves returns the edits that make Persister's Save methods wait until the newest state is on the disk.
func (l *lab) durableSaves() (*edits, error) {
	f := l.saves
	file, fields := f.structType("Persister")
	if fields == nil {
		return nil, fmt.Errorf("%s has no type Persister", f.dir)
	}
	e := f.edit(file)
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
		return nil, fmt.Errorf("%s: type Persister must have a method that saves state and snapshot, and one that copies the persister, as in the lab", e.file)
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
	return e, nil
}

// structType returns the fields of a struct, and its file.
func (f folder) structType(name string) (*ast.File, *ast.FieldList) {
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
