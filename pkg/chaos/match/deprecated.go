package match

import (
	"slices"

	"github.com/expr-lang/expr/ast"
)

// String returns the text of the expression.
//
// Deprecated: Keep the text that you gave to [Compile].
func (p *Program) String() string { return p.program.Source().String() }

// Fields returns the fields of the body that the expression reads.
//
// Deprecated: A Program finds its fields itself.
func (p *Program) Fields() []string {
	var v fieldNames
	node := p.program.Node()
	ast.Walk(&node, &v)
	return v.names
}

type fieldNames struct{ names []string }

func (v *fieldNames) Visit(node *ast.Node) {
	if id, ok := (*node).(*ast.IdentifierNode); ok && !slices.Contains(v.names, id.Value) {
		v.names = append(v.names, id.Value)
	}
}
