package chaos

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
)

// plan holds the changes of a trigger. Their strings can contain placeholders such as $source, which are replaced at each firing.
type plan struct {
	do           Changes
	tree         any             // the changes as decoded JSON; nil if they contain no placeholder
	placeholders map[string]bool // the placeholders in the changes, without $
}

// placeholderValues maps each placeholder to its value; "" if it has none.
type placeholderValues map[string]string

const (
	placeholderSource  = "source"  // the source of the link that carried the message
	placeholderTarget  = "target"  // its target
	placeholderLink    = "link"    // its name
	placeholderReverse = "reverse" // the name of the link from its target to its source
	placeholderNumber  = "n"       // the number of the firing, from 1
)

var placeholder = regexp.MustCompile(`\$[a-z]+`)

// newPlan finds the placeholders in the changes. If there are none, it validates the changes; otherwise plan.check validates them later,
// for each link.
func newPlan(do Changes) (plan, error) {
	p := plan{do: do, placeholders: make(map[string]bool)}
	text, err := json.Marshal(do)
	if err != nil {
		return plan{}, fmt.Errorf("do: %w", err)
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var tree any
	if err := d.Decode(&tree); err != nil {
		return plan{}, fmt.Errorf("do: %w", err)
	}
	mapTexts(tree, func(text string) string {
		for _, found := range placeholder.FindAllString(text, -1) {
			p.placeholders[found[1:]] = true
		}
		return text
	})
	delete(p.placeholders, "env") // $env["a field"] is part of a match expression
	known := []string{placeholderSource, placeholderTarget, placeholderLink, placeholderReverse, placeholderNumber}
	for _, name := range slices.Sorted(maps.Keys(p.placeholders)) {
		if !slices.Contains(known, name) {
			return plan{}, fmt.Errorf("do: unknown placeholder $%s: use $source, $target, $link, $reverse or $n", name)
		}
	}
	if len(p.placeholders) > 0 {
		p.tree = tree
		return p, nil
	}
	return p, do.Validate()
}

// Validate validates each change.
func (c Changes) Validate() error {
	for i, change := range c {
		if err := change.Validate(); err != nil {
			return placed(err, i, len(c))
		}
	}
	return nil
}

// check validates the changes with these values of the placeholders.
func (p plan) check(values placeholderValues) error {
	if len(p.placeholders) == 0 {
		return nil
	}
	do, err := p.changes(values)
	if err != nil {
		return err
	}
	return do.Validate()
}

// changes returns the changes with each placeholder replaced by its value.
func (p plan) changes(values placeholderValues) (Changes, error) {
	if p.tree == nil {
		return p.do, nil
	}
	if err := p.missing(values); err != nil {
		return nil, err
	}
	tree := mapTexts(p.tree, func(text string) string {
		return placeholder.ReplaceAllStringFunc(text, func(found string) string {
			if to, ok := values[found[1:]]; ok {
				return to
			}
			return found
		})
	})
	text, err := json.Marshal(tree)
	if err != nil {
		return nil, err
	}
	var do Changes
	err = json.Unmarshal(text, &do)
	return do, err
}

// missing reports a placeholder of the plan that has no value.
func (p plan) missing(values placeholderValues) error {
	for _, name := range slices.Sorted(maps.Keys(p.placeholders)) {
		if values[name] == "" {
			return fmt.Errorf("do: $%s has no value for link %q: %s", name, values[placeholderLink], map[string]string{
				placeholderSource: "it has no source", placeholderTarget: "it has no target", placeholderReverse: "no link leads from its target to its source",
			}[name])
		}
	}
	return nil
}

// mapTexts returns a copy of tree with f applied to each string, including the keys of objects. It skips the changes of a nested trigger,
// because their placeholders are replaced when that trigger fires.
func mapTexts(tree any, f func(string) string) any {
	switch tree := tree.(type) {
	case string:
		return f(tree)
	case []any:
		all := make([]any, len(tree))
		for i, v := range tree {
			all[i] = mapTexts(v, f)
		}
		return all
	case map[string]any:
		all := make(map[string]any, len(tree))
		for key, v := range tree {
			inner, isTrigger := v.(map[string]any)
			if key == "add_trigger" && isTrigger {
				all[key] = mapTrigger(inner, f)
				continue
			}
			all[f(key)] = mapTexts(v, f)
		}
		return all
	}
	return tree
}

func mapTrigger(tree map[string]any, f func(string) string) any {
	outside := maps.Clone(tree)
	delete(outside, "do")
	all := mapTexts(outside, f).(map[string]any)
	all["do"] = tree["do"]
	return all
}
