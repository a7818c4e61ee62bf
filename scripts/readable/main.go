package main

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
)

func main() {
	flag.Parse()
	status := 0
	for _, path := range flag.Args() {
		complaints, err := check(path, nil)
		if err != nil {
			complaints = []string{err.Error()}
		}
		for _, complaint := range complaints {
			fmt.Fprintln(os.Stderr, complaint)
			status = 1
		}
	}
	os.Exit(status)
}

// check returns the complaints about a file. If source is nil, it reads the file at path.
func check(path string, source any) ([]string, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var complaints []string
	complain := func(at token.Pos, text string) {
		complaints = append(complaints, fmt.Sprintf("%s: %s", files.Position(at), text))
	}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.IfStmt:
			if assigns(node.Init) {
				complain(node.Init.Pos(), "the header of this if assigns to an outer variable: move the assignment to the line above")
			}
		case *ast.BinaryExpr:
			if node.Op == token.LOR && (isBareAnd(node.X) || isBareAnd(node.Y)) {
				complain(node.OpPos, "&& stands beside ||: name the parts of the condition, or add brackets")
			}
		}
	}
	return complaints, nil
}

// assigns reports whether a statement changes a variable that it does not declare.
func assigns(statement ast.Stmt) bool {
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		return statement.Tok != token.DEFINE
	case *ast.IncDecStmt:
		return true
	}
	return false
}

func isBareAnd(e ast.Expr) bool {
	binary, ok := e.(*ast.BinaryExpr)
	return ok && binary.Op == token.LAND
}
