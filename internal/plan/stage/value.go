package stage

import (
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/selector"
)

// Value is a value in a scenario file.
type Value struct {
	yamlfile.Value
	File *File
	Step Step // the step that contains the value; its Within is 0 unless the file sets it
}

// File is what the parts of a scenario file that have been checked say.
type File struct {
	Nodes, Spares int               // Nodes is 0 if the system file decides
	Steps         map[string]Action // by name
	Bound         []string          // names that steps define with `as`
}

// At returns a value nested in v. Each element of path is a mapping key or a list position.
func (v Value) At(path ...any) Value {
	v.Value = v.Value.At(path...)
	return v
}

// InTrigger reports whether the value belongs to a reaction.
func (v Value) InTrigger() bool { return slices.Contains(v.Path(), "do") }

// Nodes checks a selector that must be given.
func (v Value) Nodes(s selector.Selector) {
	if !s.Given() {
		v.Wrong("%v", selector.ErrNoNodes)
	}
	v.OptionalNodes(s)
}

// OptionalNodes checks the names in a selector.
func (v Value) OptionalNodes(s selector.Selector) {
	for _, name := range s.Mentions() {
		isUnbound := selector.IsBound(name) && !slices.Contains(v.File.Bound, name)
		switch {
		case isUnbound && selector.IsBuiltIn(strings.ToLower(name)):
			v.Unresolved("write %s in lower case: a name with a capital, such as %s, must come from the `as` of an earlier step", strings.ToLower(name), name)
		case isUnbound:
			v.Unresolved("no earlier step has `as: %s`: add it to the step that picks these nodes", name)
		case v.File.Nodes > 0 && selector.Number(name) > v.File.Nodes+v.File.Spares:
			v.Wrong("%s is not in a cluster of %s and %s", name, plural.Count(v.File.Nodes, "node"), plural.Count(v.File.Spares, "spare"))
		case name == selector.Rest && !slices.Contains(v.Path(), "groups"):
			v.Wrong("rest is only for the groups of a partition: use all, with exclusions")
		case name == selector.Clients && !v.takesClients():
			v.Wrong("clients can stand only in the groups of a partition, in `from` of a request, and in `from` or `of` of a toxic: " +
				"to delay or lose their traffic, write toxic: {from: clients, type: latency or packet_loss}; `stream: downstream` selects the replies")
		case selector.IsOfMessage(name) && !v.InTrigger():
			v.Wrong("%s is allowed only in the `do` list of a trigger", name)
		}
	}
}

func (v Value) takesClients() bool {
	path := v.Path()
	hasCallers := slices.Contains(path, "toxic") || slices.Contains(path, "request") || slices.Contains(path, "requests")
	return slices.Contains(path, "groups") || hasCallers && !slices.Contains(path, "to")
}

// FixedNodes checks a selector of a condition. It must not depend on the leader, which may change during the wait, or on chance.
func (v Value) FixedNodes(s selector.Selector) {
	v.Nodes(s)
	if !s.IsFixed() {
		v.Wrong("%q: a condition needs nodes, names from earlier steps, any or all, with exclusions", s)
	}
}

// NamesStep checks that an earlier step has this name, and that its action fits. "what" describes such actions in the error message.
func (v Value) NamesStep(name, what string, fits func(Action) bool) {
	if a := v.File.Steps[name]; a == nil || !fits(a) {
		v.Unresolved("no earlier step with %s has the name %q", what, name)
	}
}

// Rejected reports err, a validation error of package chaos, as a mistake in v. Such an error begins with the name of a field, and the
// mistake is shown at the key of that field: in v, or else in one of the nested mappings that "within" names.
func (v Value) Rejected(err error, within ...string) {
	if err == nil {
		return
	}
	ownKeys := strings.NewReplacer("window_ms", "window_time", "after_ms", "delay", "_ms", "", `direction "one_way"`, "one_way")
	text := ownKeys.Replace(err.Error())
	field := text[:strings.IndexFunc(text+" ", func(c rune) bool { return !(c >= 'a' && c <= 'z' || c == '_') })]
	places := []Value{v}
	for _, key := range within {
		places = append(places, v.At(key))
	}
	for _, at := range places {
		if in := at.At(field); field != "" && in.Given() {
			if !strings.HasPrefix(text, field+",") {
				text = strings.TrimLeft(text[len(field):], ": ")
			}
			in.Wrong("%s", text)
			return
		}
	}
	v.Wrong("%s", text)
}

// ReadOne reads the one key of the mapping v that belongs to one of the choices, and returns that choice. The choices must be empty values.
func ReadOne[T Keyed](v Value, choices []T) (found T, ok bool) {
	var keys []string
	for _, c := range choices {
		if at := v.At(c.Key()); at.Given() {
			keys = append(keys, c.Key())
			at.Load(c)
			found = c
		}
	}
	switch len(keys) {
	case 0:
		v.Wrong("no action: choose from %s", yamlfile.Join(Keys(choices)))
	case 1:
		return found, true
	default:
		v.Wrong("%d actions (%s): give each an entry of its own", len(keys), yamlfile.Join(keys))
	}
	return found, false
}

// Keys returns the key of each value.
func Keys[T Keyed](all []T) []string {
	var keys []string
	for _, a := range all {
		keys = append(keys, a.Key())
	}
	return keys
}

// Targeted is embedded in actions whose whole value is a selector.
type Targeted struct{ selector.Selector }

// On returns the value for these selector items, for plans that are built in code.
func On(items ...string) Targeted { return Targeted{selector.Of(items...)} }

// Aim replaces the selector. The console offers every fault that has this method.
func (t *Targeted) Aim(items ...string) { *t = On(items...) }

// Validate implements [Keyed].
func (t *Targeted) Validate(v Value) { v.Nodes(t.Selector) }

// Binds implements [Binding].
func (*Targeted) Binds() bool { return true }

// MaxClients is the most clients that a scenario can have.
const MaxClients = 256
