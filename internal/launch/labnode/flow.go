package labnode

import (
	"errors"
	"go/ast"
	"go/types"
	"slices"
)

// checker finds the types in the lab's packages. It does not read the standard library, which would take seconds, and it ignores the
// errors that follow from that. The compiler reports the real ones.
type checker struct {
	*lab
	info    *types.Info
	checked map[*folder]*types.Package
}

// typeCheck returns package raft and the types of its expressions.
func (l *lab) typeCheck() (*types.Package, *types.Info) {
	c := checker{l, &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
	}, map[*folder]*types.Package{}}
	return c.check(l.raft), c.info
}

func (c checker) check(f *folder) *types.Package {
	if _, begun := c.checked[f]; !begun {
		c.checked[f] = nil // ends a cycle of imports
		config := types.Config{Importer: importer{c, f}, IgnoreFuncBodies: f != c.raft, Error: func(error) {}}
		c.checked[f], _ = config.Check(f.path, c.fset, f.sorted(), c.info)
	}
	return c.checked[f]
}

// importer imports packages of the lab into one of them.
type importer struct {
	checker
	into *folder
}

// Import implements types.Importer.
func (i importer) Import(path string) (*types.Package, error) {
	if f := i.imported(path, i.into.dir); f != nil && i.check(f) != nil {
		return i.check(f), nil
	}
	return nil, errors.New("not a package of the lab")
}

// flow records which variables are copied into which. Fields, parameters and results count as variables.
type flow struct {
	info *types.Info
	from map[*types.Var][]*types.Var
}

func flowOf(files []*ast.File, info *types.Info) flow {
	f := flow{info, map[*types.Var][]*types.Var{}}
	for _, file := range files {
		f.walk(file, nil)
	}
	return f
}

// walk records the copies below a node. "results" are those of the function around it.
func (f flow) walk(root ast.Node, results *types.Tuple) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncDecl:
			if function, ok := f.info.Defs[n.Name].(*types.Func); ok && n.Body != nil {
				f.walk(n.Body, function.Signature().Results())
			}
			return false
		case *ast.FuncLit:
			if signature := f.signature(n); signature != nil {
				f.walk(n.Body, signature.Results())
			}
			return false
		case *ast.AssignStmt:
			f.copy(func(i int) *types.Var { return f.variable(n.Lhs[i]) }, len(n.Lhs), n.Rhs)
		case *ast.ValueSpec:
			f.copy(func(i int) *types.Var { return f.variable(n.Names[i]) }, len(n.Names), n.Values)
		case *ast.ReturnStmt:
			f.copy(results.At, results.Len(), n.Results)
		case *ast.CallExpr:
			if signature := f.signature(n.Fun); signature != nil {
				f.copy(signature.Params().At, signature.Params().Len(), n.Args)
			}
		case *ast.CompositeLit:
			f.literal(n)
		}
		return true
	})
}

// copy records that values are copied into n variables. A single value can be a call with several results.
func (f flow) copy(to func(i int) *types.Var, n int, values []ast.Expr) {
	var from []*types.Var
	for _, value := range values {
		from = append(from, f.variable(value))
	}
	if len(values) == 1 {
		if call, ok := values[0].(*ast.CallExpr); ok && f.signature(call.Fun) != nil {
			from = slices.Collect(f.signature(call.Fun).Results().Variables())
		}
	}
	for i := range min(n, len(from)) {
		if to(i) != nil && from[i] != nil {
			f.from[to(i)] = append(f.from[to(i)], from[i])
		}
	}
}

// literal records the copies into the fields of a struct.
func (f flow) literal(n *ast.CompositeLit) {
	fields := structOf(f.info.TypeOf(n))
	for i, element := range n.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok {
			f.copy(func(int) *types.Var { return f.variable(pair.Key) }, 1, []ast.Expr{pair.Value})
		} else if i < fields.NumFields() {
			f.copy(func(int) *types.Var { return fields.Field(i) }, 1, []ast.Expr{element})
		}
	}
}

// signature returns the type of a function of the lab, or nil.
func (f flow) signature(function ast.Expr) *types.Signature {
	signature, _ := f.info.TypeOf(function).(*types.Signature)
	return signature
}

// variable returns the variable whose value an expression has, or nil. It looks through conversions and atomic loads.
func (f flow) variable(x ast.Expr) *types.Var {
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		v, _ := f.info.ObjectOf(x).(*types.Var)
		return v
	case *ast.SelectorExpr:
		return f.variable(x.Sel)
	case *ast.StarExpr:
		return f.variable(x.X)
	case *ast.UnaryExpr:
		return f.variable(x.X)
	case *ast.CallExpr:
		method, isMethod := x.Fun.(*ast.SelectorExpr)
		switch signature := f.signature(x.Fun); {
		case signature != nil && signature.Results().Len() > 0:
			return signature.Results().At(0)
		case len(x.Args) == 1:
			return f.variable(x.Args[0])
		case isMethod && method.Sel.Name == "Load":
			return f.variable(method.X)
		}
	}
	return nil
}

// fieldsInto returns the fields whose values reach a variable without passing through another field.
func (f flow) fieldsInto(v *types.Var) (fields []*types.Var) {
	seen := []*types.Var{v}
	for i := 0; i < len(seen); i++ {
		if i > 0 && seen[i].IsField() {
			fields = append(fields, seen[i])
			continue
		}
		for _, from := range f.from[seen[i]] {
			if !slices.Contains(seen, from) {
				seen = append(seen, from)
			}
		}
	}
	return fields
}
