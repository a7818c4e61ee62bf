package symbols

import (
	"debug/elf"
	"slices"
	"strings"

	"github.com/ianlancetaylor/demangle"
)

// nativeFunctions returns those in the symbol table, or else the exported ones. It leaves out those of Go, which are in the order of the file.
func nativeFunctions(f *elf.File, text code, inGo []Function) (all []Function) {
	if len(inGo) > 0 && f.Section(".fini") == nil { // no C was linked
		return nil
	}
	table, err := f.Symbols()
	if err != nil {
		table, _ = f.DynamicSymbols() // a static program has none
	}
	// Go's symbols without its table, and code that is checked or copied while it runs (FIPS modules, V8), are not for breakpoints in bulk.
	fragile := len(inGo) > 0 || slices.ContainsFunc(table, func(s elf.Symbol) bool {
		return s.Section != elf.SHN_UNDEF && hasPrefix(s.Name, "runtime.morestack", "BORINGSSL_bcm_text_", "FIPS_text_", "_ZN2v8")
	})
	for _, s := range table {
		if elf.ST_TYPE(s.Info) != elf.STT_FUNC || text.between(s.Value, s.Value+s.Size) == nil || strings.Contains(s.Name, ".cold") {
			continue
		}
		entry := text.place(s.Value)
		if len(inGo) > 0 && inGo[0].Entry.Offset <= entry.Offset && entry.Offset <= inGo[len(inGo)-1].Entry.Offset {
			continue
		}
		name := sourceName(s.Name)
		path := strings.TrimLeft(name, "<&*[(")
		library := hasPrefix(path, "_", "std::", "core::", "alloc::", "hashbrown::", "gimli::", "addr2line::", "rustc_demangle::", "operator ")
		all = append(all, Function{Name: name, Package: namespace(path), Entry: entry, Own: !fragile && !library})
	}
	return all
}

// sourceName returns a name without parameters, and without the suffix of a compiler's copy, as in save.isra.0.
func sourceName(symbol string) string {
	const longest = 10 // as a power of two
	if name, err := demangle.ToString(symbol, demangle.NoParams, demangle.NoTemplateParams, demangle.NoClones, demangle.MaxLength(longest)); err == nil {
		return strings.ReplaceAll(strings.ReplaceAll(name, "::<>", ""), "[abi:cxx11]", "")
	}
	name, _, _ := strings.Cut(symbol, ".")
	return name
}

// namespace returns at most two outer parts of a path.
func namespace(path string) string {
	if end := strings.IndexAny(path, "<>( "); end >= 0 {
		path = path[:end]
	}
	parts := strings.Split(path, "::")
	return strings.Join(parts[:min(2, len(parts)-1)], "::")
}
