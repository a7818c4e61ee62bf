package match

import (
	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/checker"
	"github.com/expr-lang/expr/compiler"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/optimizer"
	"github.com/expr-lang/expr/vm"
)

// compile is [expr.Compile], but allows #index in every condition, as release 1ab35f1 did. Expr's machine can do that, and only its
// type checker objects. So the checker sees a variable instead.
func compile(text string, options ...expr.Option) (*vm.Program, error) {
	config := conf.CreateNew()
	for _, option := range append(options, expr.Patch(hideIndex{})) {
		option(config)
	}
	tree, err := checker.ParseCheck(text, config)
	if err != nil {
		return nil, err
	}
	ast.Walk(&tree.Node, restoreIndex{})
	if err := optimizer.Optimize(&tree.Node, config); err != nil {
		return nil, err
	}
	return compiler.Compile(tree, config)
}

// hiddenIndex is the variable that stands for #index. No expression can name it.
const hiddenIndex = "#index"

type hideIndex struct{}

// Visit implements ast.Visitor.
func (hideIndex) Visit(node *ast.Node) {
	if pointer, ok := (*node).(*ast.PointerNode); ok && pointer.Name == "index" {
		ast.Patch(node, &ast.IdentifierNode{Value: hiddenIndex})
	}
}

type restoreIndex struct{}

// Visit implements ast.Visitor.
func (restoreIndex) Visit(node *ast.Node) {
	if variable, ok := (*node).(*ast.IdentifierNode); ok && variable.Value == hiddenIndex {
		ast.Patch(node, &ast.PointerNode{Name: "index"})
	}
}
