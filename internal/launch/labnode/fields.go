package labnode

import (
	"go/types"
	"regexp"
	"slices"
)

// maxNesting is how deep a field can be in the inner structs of a message.
const maxNesting = 3

// field is an exported field of a message or of a struct in it.
type field struct {
	*types.Var
	path string // its name, after those of the structs around it and dots
}

// fieldsOf returns the fields of a struct or of a pointer to one. It replaces an inner struct by its fields.
func fieldsOf(t types.Type) []field { return fieldsBelow(t, "", maxNesting) }

func fieldsBelow(t types.Type, prefix string, depth int) (all []field) {
	for v := range structOf(t).Fields() {
		switch {
		case !v.Exported():
		case structOf(v.Type()).NumFields() == 0:
			all = append(all, field{v, prefix + v.Name()})
		case depth > 1:
			all = append(all, fieldsBelow(v.Type(), prefix+v.Name()+".", depth-1)...)
		}
	}
	return all
}

// structOf returns the struct that a type is or points to. For other types it returns an empty struct.
func structOf(t types.Type) *types.Struct {
	if t != nil {
		if pointer, ok := t.Underlying().(*types.Pointer); ok {
			t = pointer.Elem()
		}
		if s, ok := t.Underlying().(*types.Struct); ok {
			return s
		}
	}
	return types.NewStruct(nil, nil)
}

// element returns the type of a list's elements, or nil if the field is no list.
func (f field) element() types.Type {
	if list, ok := f.Type().Underlying().(*types.Slice); ok {
		return list.Elem()
	}
	return nil
}

func (f field) is(kind types.BasicInfo) bool {
	basic, ok := f.Type().Underlying().(*types.Basic)
	return ok && basic.Info()&kind != 0
}

func (f field) isInteger() bool { return f.is(types.IsInteger) }
func (f field) isBool() bool    { return f.is(types.IsBoolean) }

func (f field) isBytes() bool {
	return f.element() != nil && types.Identical(f.element(), types.Typ[types.Byte])
}

// isLog reports whether the field is a list of entries. An entry is a struct with a command of any type.
func (f field) isLog() bool {
	return slices.ContainsFunc(fieldsOf(f.element()), func(f field) bool { return types.IsInterface(f.Type()) }) ||
		f.Name() == "Entries" && f.element() != nil
}

// named returns a test for names that match a pattern, in upper or lower case.
func named[T interface{ Name() string }](pattern string) func(T) bool {
	compiled := regexp.MustCompile("(?i)" + pattern)
	return func(x T) bool { return compiled.MatchString(x.Name()) }
}

func not[T any](test func(T) bool) func(T) bool { return func(x T) bool { return !test(x) } }

// where returns the elements that pass a test.
func where[T any](all []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), not(test))
}

// single narrows the candidates by each hint in turn, except for hints that fit none. It reports whether exactly one is left.
func single[T any](candidates []T, hints ...func(T) bool) (one T, ok bool) {
	for _, hint := range hints {
		if fitting := where(candidates, hint); len(fitting) > 0 {
			candidates = fitting
		}
	}
	if len(candidates) != 1 {
		return one, false
	}
	return candidates[0], true
}
