package yamlfile

import (
	"regexp"
	"slices"
	"strings"
)

// placeholder matches ${name}, and also $${name}, which stands for the text ${name}.
var placeholder = regexp.MustCompile(`\$?\$\{([^{}]*)\}`)

// Expand returns text with each placeholder ${name} replaced by its value. $${name} becomes ${name}.
func Expand(text string, value func(name string) string) string {
	return placeholder.ReplaceAllStringFunc(text, func(found string) string {
		if strings.HasPrefix(found, "$$") {
			return found[1:]
		}
		return value(found[2 : len(found)-1])
	})
}

// Escape returns a text from which [Expand] makes this one.
func Escape(text string) string {
	return placeholder.ReplaceAllStringFunc(text, func(found string) string { return "$" + found })
}

// EscapeAll returns words in which nothing is read as a placeholder.
func EscapeAll(words []string) (escaped []string) {
	for _, word := range words {
		escaped = append(escaped, Escape(word))
	}
	return escaped
}

// AnyPlaceholder ends a known name that stands for many: "n1.*" allows n1. before each known name without a prefix.
const AnyPlaceholder = ".*"

// Placeholders reports unknown and unclosed placeholders in text. v is the place of the text in the file.
func (v Value) Placeholders(text string, known []string) {
	Expand(text, func(name string) string {
		if !isKnown(name, known) {
			v.Unresolved("unknown placeholder ${%s}: choose from %s; write $${%s} for the text itself", name, Join(known), name)
		}
		return ""
	})
	if strings.Contains(placeholder.ReplaceAllString(text, ""), "${") {
		v.Wrong("a placeholder is not closed: write ${name}")
	}
}

func isKnown(name string, known []string) bool {
	if strings.HasSuffix(name, AnyPlaceholder) {
		return false
	}
	prefix, rest, _ := strings.Cut(name, ".")
	return slices.Contains(known, name) || slices.Contains(known, prefix+AnyPlaceholder) && slices.Contains(known, rest)
}
