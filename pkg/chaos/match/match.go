package match

import (
	"errors"
	"fmt"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/vm"
)

// maxText is the length of the longest expression, in bytes.
const maxText = 1 << 10

// budget limits one evaluation. Expr charges it for each element of a list that the expression builds, and [meter] for each test of
// an inner condition. It must stay above 1<<20, the number of values that release 1ab35f1 could visit.
const budget = 1 << 21

// Program is a compiled expression.
type Program struct{ program *vm.Program }

// Error says why an expression is invalid.
type Error struct {
	Text   string // the expression
	Column int    // in characters, from 1; 0: the whole expression
	Reason string
}

func (e *Error) Error() string {
	if e.Column == 0 {
		return fmt.Sprintf("expression %q: %s", e.Text, e.Reason)
	}
	return fmt.Sprintf("expression %q, character %d: %s", e.Text, e.Column, e.Reason)
}

// Compile compiles an expression. Its error is an [*Error].
func Compile(text string) (*Program, error) {
	if len(text) > maxText {
		return nil, &Error{Text: text[:32] + "…", Reason: fmt.Sprintf("it has %d bytes, at most %d: use several rules", len(text), maxText)}
	}
	calls := &calls{metered: meter{}}
	program, err := compile(text, expr.AllowUndefinedVariables(), expr.AsBool(), expr.Patch(calls))
	if err == nil {
		err = calls.err
	}
	if at, ok := errors.AsType[*file.Error](err); ok {
		return nil, &Error{Text: text, Column: at.From + 1, Reason: at.Message + ": write comparisons of fields, such as Term > 3 && len(Entries) > 0"}
	}
	if err != nil {
		return nil, &Error{Text: text, Reason: err.Error()}
	}
	return &Program{program}, nil
}

// Eval reports whether body, a single MessagePack value, matches. It does not keep body.
func (p *Program) Eval(body []byte) bool {
	fields, _, ok := decode(body)
	if !ok {
		return false
	}
	machine := vm.VM{MemoryBudget: budget}
	result, err := machine.Run(p.program, fields)
	return err == nil && result == true
}

// calls checks the function calls in an expression. It also rewrites len(…), any(…) and similar calls to treat nil as an empty list.
type calls struct {
	metered meter
	err     error
}

// Visit implements ast.Visitor.
func (c *calls) Visit(node *ast.Node) {
	if unknown, ok := (*node).(*ast.CallNode); ok {
		c.err = fmt.Errorf("there is no function %s", unknown.Callee)
	}
	call, ok := (*node).(*ast.BuiltinNode)
	if !ok || len(call.Arguments) == 0 {
		return
	}
	condition, ok := call.Arguments[len(call.Arguments)-1].(*ast.PredicateNode)
	if ok {
		ast.Walk(&condition.Node, c.metered)
	}
	if ok || call.Name == "len" {
		call.Arguments[0] = &ast.BinaryNode{Operator: "??", Left: call.Arguments[0], Right: &ast.ArrayNode{}}
	}
}

// meter makes conditions use up the budget, and holds those that already do. Conditions inside others need it: their cost is the
// product of the lengths of the lists.
type meter map[*ast.PredicateNode]bool

// Visit implements ast.Visitor. Expr has no limit on steps, so the condition becomes `[#]; condition`, which builds a list of one element.
func (m meter) Visit(node *ast.Node) {
	condition, ok := (*node).(*ast.PredicateNode)
	if !ok || m[condition] {
		return
	}
	m[condition] = true
	charge := &ast.ArrayNode{Nodes: []ast.Node{&ast.PointerNode{}}}
	condition.Node = &ast.SequenceNode{Nodes: []ast.Node{charge, condition.Node}}
}
