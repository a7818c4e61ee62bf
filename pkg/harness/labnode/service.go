package labnode

import (
	"fmt"
	"go/ast"
	"go/printer"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// serviceFile returns the source of an extra file for the lab's package raft, with a wrapper for each RPC handler.
func (l *lab) serviceFile() (string, error) {
	imports := map[string]bool{}
	var methods strings.Builder
	for _, file := range l.raft.sorted() {
		for _, d := range file.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || !isRemote(fn) {
				continue
			}
			text, err := l.raft.wrapper(fn)
			if err != nil {
				return "", err
			}
			methods.WriteString(text)
			for _, p := range parameters(fn) {
				for _, spec := range importsOf(p, file) {
					imports[spec] = true
				}
			}
		}
	}
	if methods.Len() == 0 {
		return "", fmt.Errorf("%s: type Raft has no method that other nodes can call, such as RequestVote(args *RequestVoteArgs, reply *RequestVoteReply)", l.raft.dir)
	}
	text := "package " + l.raft.name + "\n"
	for _, spec := range slices.Sorted(maps.Keys(imports)) {
		text += "\nimport " + spec
	}
	return text + `

// RemoteRaft serves the methods of a Raft to other nodes.
type RemoteRaft struct {
	Raft     *Raft
	Received func(args interface{})
}
` + methods.String(), nil
}

// wrapper returns a method that calls fn. Package wire demands exported types for arguments and reply, and an error as result.
func (f folder) wrapper(fn *ast.FuncDecl) (string, error) {
	params := parameters(fn)
	args, convert := params[0], "%s(*args)"
	if star, ok := args.(*ast.StarExpr); ok {
		args, convert = star.X, "(*%s)(args)"
	}
	argsType, err := f.print(args)
	if err != nil {
		return "", err
	}
	replyType, err := f.print(params[1].(*ast.StarExpr).X)
	return fmt.Sprintf(`
type (
	Remote%[1]sArgs  %[2]s
	Remote%[1]sReply %[3]s
)

func (r RemoteRaft) %[1]s(args *Remote%[1]sArgs, reply *Remote%[1]sReply) error {
	r.Received(args)
	r.Raft.%[1]s(%[4]s, (*%[3]s)(reply))
	return nil
}
`, fn.Name.Name, argsType, replyType, fmt.Sprintf(convert, argsType)), err
}

// isRemote reports whether labrpc would serve a method: it is exported and has two parameters, the second a pointer, and no result.
func isRemote(fn *ast.FuncDecl) bool {
	if receiverOf(fn) != "Raft" || !fn.Name.IsExported() || fn.Type.Results != nil && len(fn.Type.Results.List) > 0 {
		return false
	}
	params := parameters(fn)
	if len(params) != 2 {
		return false
	}
	_, pointer := params[1].(*ast.StarExpr)
	return pointer
}

// usualNames reports whether the lab has an AppendEntries RPC with the fields Entries and Success. Scenarios rely on these names.
func (l *lab) usualNames() bool {
	_, fn := l.raft.function("AppendEntries", "Raft")
	if fn == nil || !isRemote(fn) {
		return false
	}
	for i, want := range []string{"Entries", "Success"} {
		param := parameters(fn)[i]
		if star, ok := param.(*ast.StarExpr); ok {
			param = star.X
		}
		name, ok := param.(*ast.Ident)
		if !ok {
			return false
		}
		if _, fields := l.raft.structType(name.Name); fields == nil || !slices.Contains(namesOf(fields), want) {
			return false
		}
	}
	return true
}

func (f folder) print(x ast.Expr) (string, error) {
	var b strings.Builder
	err := printer.Fprint(&b, f.fset, x)
	return b.String(), err
}

// importsOf returns the imports that a type needs.
func importsOf(x ast.Expr, file *ast.File) []string {
	var specs []string
	ast.Inspect(x, func(n ast.Node) bool {
		qualified, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		name, _ := qualified.X.(*ast.Ident)
		for _, spec := range file.Imports {
			path, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
			switch {
			case spec.Name != nil && spec.Name.Name == name.Name:
				specs = append(specs, spec.Name.Name+" "+spec.Path.Value)
			case spec.Name == nil && (path == name.Name || strings.HasSuffix(path, "/"+name.Name)):
				specs = append(specs, spec.Path.Value)
			}
		}
		return true
	})
	return specs
}
