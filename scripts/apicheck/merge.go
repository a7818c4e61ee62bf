package main

import (
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// A name in the merged package begins with one of these marks. The case of the mark tells apidiff whether programs can use the name.
const (
	publicMark  = "P·"
	privateMark = "p·"
)

// merger copies the declarations of a module's packages into one package. Types of other modules are not copied.
type merger struct {
	module string
	merged *types.Package
	copies map[types.Type]types.Type // of defined types and type parameters
}

func newMerger(module string) *merger {
	return &merger{module, types.NewPackage(module, "merged"), map[types.Type]types.Type{}}
}

// add copies the names that programs can import from a package.
func (m *merger) add(p *types.Package) {
	for _, name := range p.Scope().Names() {
		if o := p.Scope().Lookup(name); public(o) {
			m.merged.Scope().Insert(m.object(o))
		}
	}
}

func public(o types.Object) bool {
	return o.Exported() && o.Pkg().Name() != "main" && !slices.Contains(strings.Split(o.Pkg().Path(), "/"), "internal")
}

func (m *merger) owns(p *types.Package) bool {
	return p != nil && strings.HasPrefix(p.Path()+"/", m.module+"/")
}

// home returns the package of a field's or method's copy.
func (m *merger) home(o types.Object) *types.Package {
	if m.owns(o.Pkg()) {
		return m.merged
	}
	return o.Pkg()
}

func (m *merger) name(o types.Object) string {
	name := strings.TrimPrefix(o.Pkg().Path(), m.module+"/") + "." + o.Name()
	if public(o) {
		return publicMark + name
	}
	return privateMark + name
}

func (m *merger) object(o types.Object) types.Object {
	switch o := o.(type) {
	case *types.Const:
		return types.NewConst(token.NoPos, m.merged, m.name(o), m.copy(o.Type()), o.Val())
	case *types.Var:
		return types.NewVar(token.NoPos, m.merged, m.name(o), m.copy(o.Type()))
	case *types.Func:
		return types.NewFunc(token.NoPos, m.merged, m.name(o), m.signature(o.Signature(), nil))
	}
	if old, ok := o.Type().(*types.Alias); ok {
		if target, ok := types.Unalias(old).(*types.Named); ok && forwards(old, target) {
			return types.NewTypeName(token.NoPos, m.merged, m.name(o), m.copy(target.Origin()))
		}
		alias := types.NewAlias(types.NewTypeName(token.NoPos, m.merged, m.name(o), nil), m.copy(old.Rhs()))
		alias.SetTypeParams(m.typeParams(old.TypeParams()))
		return alias.Obj()
	}
	return m.copy(o.Type()).(*types.Named).Obj()
}

// forwards reports whether a generic alias only passes on its type parameters. Apidiff accepts it only as a plain name of the target.
func forwards(alias *types.Alias, target *types.Named) bool {
	return alias.TypeParams().Len() > 0 && slices.EqualFunc(slices.Collect(alias.TypeParams().TypeParams()), slices.Collect(target.TypeArgs().Types()),
		func(param *types.TypeParam, arg types.Type) bool { return param == arg })
}

func (m *merger) copy(t types.Type) types.Type {
	t = types.Unalias(t)
	if known, ok := m.copies[t]; ok {
		return known
	}
	switch t := t.(type) {
	case *types.Named:
		return m.named(t)
	case *types.TypeParam:
		param := types.NewTypeParam(types.NewTypeName(token.NoPos, m.merged, t.Obj().Name(), nil), nil)
		m.copies[t] = param
		param.SetConstraint(m.copy(t.Constraint()))
		return param
	case *types.Pointer:
		return types.NewPointer(m.copy(t.Elem()))
	case *types.Slice:
		return types.NewSlice(m.copy(t.Elem()))
	case *types.Array:
		return types.NewArray(m.copy(t.Elem()), t.Len())
	case *types.Map:
		return types.NewMap(m.copy(t.Key()), m.copy(t.Elem()))
	case *types.Chan:
		return types.NewChan(t.Dir(), m.copy(t.Elem()))
	case *types.Signature:
		return m.signature(t, nil)
	case *types.Struct:
		return m.structure(t)
	case *types.Interface:
		return m.iface(t, nil)
	case *types.Union:
		var terms []*types.Term
		for term := range t.Terms() {
			terms = append(terms, types.NewTerm(term.Tilde(), m.copy(term.Type())))
		}
		return types.NewUnion(terms)
	}
	return t
}

func (m *merger) named(t *types.Named) types.Type {
	if t.Origin() != t {
		var args []types.Type
		for arg := range t.TypeArgs().Types() {
			args = append(args, m.copy(arg))
		}
		instance, _ := types.Instantiate(nil, m.copy(t.Origin()), args, false) // without validation there is no error
		return instance
	}
	if !m.owns(t.Obj().Pkg()) {
		return t
	}
	named := types.NewNamed(types.NewTypeName(token.NoPos, m.merged, m.name(t.Obj()), nil), nil, nil)
	m.copies[t] = named
	named.SetTypeParams(m.typeParams(t.TypeParams()))
	if i, ok := t.Underlying().(*types.Interface); ok {
		named.SetUnderlying(m.iface(i, types.NewParam(token.NoPos, m.merged, "", named)))
	} else {
		named.SetUnderlying(m.copy(t.Underlying()))
	}
	for method := range t.Methods() {
		receiver := types.NewParam(token.NoPos, m.merged, "", m.copy(method.Signature().Recv().Type()))
		named.AddMethod(types.NewFunc(token.NoPos, m.merged, method.Name(), m.signature(method.Signature(), receiver)))
	}
	return named
}

func (m *merger) typeParams(list *types.TypeParamList) (params []*types.TypeParam) {
	for param := range list.TypeParams() {
		params = append(params, m.copy(param).(*types.TypeParam))
	}
	return params
}

func (m *merger) signature(s *types.Signature, receiver *types.Var) *types.Signature {
	var receiverParams []*types.TypeParam
	if receiver != nil {
		receiverParams = m.typeParams(s.RecvTypeParams())
	}
	return types.NewSignatureType(receiver, receiverParams, m.typeParams(s.TypeParams()), m.tuple(s.Params()), m.tuple(s.Results()), s.Variadic())
}

func (m *merger) tuple(t *types.Tuple) *types.Tuple {
	var vars []*types.Var
	for v := range t.Variables() {
		vars = append(vars, types.NewParam(token.NoPos, m.merged, v.Name(), m.copy(v.Type())))
	}
	return types.NewTuple(vars...)
}

func (m *merger) structure(t *types.Struct) *types.Struct {
	var fields []*types.Var
	var tags []string
	for i := range t.NumFields() {
		f := t.Field(i)
		fields, tags = append(fields, types.NewField(token.NoPos, m.home(f), f.Name(), m.copy(f.Type()), f.Embedded())), append(tags, t.Tag(i))
	}
	return types.NewStruct(fields, tags)
}

// iface copies an interface. Apidiff needs the defined type as the receiver of its methods; nil: there is none.
func (m *merger) iface(t *types.Interface, receiver *types.Var) *types.Interface {
	var methods []*types.Func
	var embedded []types.Type
	for method := range t.ExplicitMethods() {
		methods = append(methods, types.NewFunc(token.NoPos, m.home(method), method.Name(), m.signature(method.Signature(), receiver)))
	}
	for e := range t.EmbeddedTypes() {
		embedded = append(embedded, m.copy(e))
	}
	return types.NewInterfaceType(methods, embedded)
}
