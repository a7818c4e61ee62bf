package suite

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
)

var (
	// markedLine matches the line of source that pytest or Jest points at.
	markedLine = regexp.MustCompile(`(?m)^(?:> {3}|\s*> +\d+ \|)(.*)`)
	// elision matches where a runner has shortened a value. That place moves with the length of the identifiers in the value.
	elision = regexp.MustCompile(`[\w-]+\.\.\.[\w-]+`)
	// quotedText is like quoted, but also matches the bytes of Python.
	quotedText = regexp.MustCompile(`(?:\B|\bb)(?:'[^']*'|"[^"]*")`)
)

// sourceIn returns the statement at which a test has failed, given the details in its report; "" if they do not mark one.
func sourceIn(details string) string {
	found := markedLine.FindStringSubmatch(details)
	if found == nil {
		return ""
	}
	return phrase.Cut(strings.TrimSpace(found[1]), longestMessage)
}

// Wording is like [Failure.Gist], but keeps the quoted texts and the statement that has failed. "others" are the failures of further tries.
// If the failure has other texts in each of them, "pattern" has * in their place. Otherwise it is "".
func Wording(f Failure, others []Failure) (text, pattern string) {
	said := f.stableAssertion()
	text = f.wordedAs(said)
	variants := f.variantsOf(said, others)
	if len(variants) == 0 {
		return text, ""
	}
	general := quotedText.ReplaceAllStringFunc(said, func(value string) string {
		if !slices.ContainsFunc(variants, func(other string) bool { return !strings.Contains(other, value) }) {
			return value
		}
		return value[:1+strings.IndexAny(value, `'"`)] + "*" + value[len(value)-1:]
	})
	return text, f.wordedAs(general)
}

func (f Failure) stableAssertion() string {
	return phrase.Stable(elision.ReplaceAllString(strings.ReplaceAll(f.Assertion, "\n", "; "), "#"))
}

// variantsOf returns the assertions of the same statement that differ only in their quoted texts. It returns none if any of them recurs,
// because those texts are then not random.
func (f Failure) variantsOf(said string, others []Failure) (variants []string) {
	frame := quotedText.ReplaceAllString(said, "")
	if frame == said {
		return nil
	}
	for _, other := range others {
		if other.Test != f.Test || other.Source != f.Source {
			continue
		}
		variant := other.stableAssertion()
		if variant == said || slices.Contains(variants, variant) {
			return nil
		}
		if quotedText.ReplaceAllString(variant, "") == frame {
			variants = append(variants, variant)
		}
	}
	return variants
}

func (f Failure) wordedAs(said string) string {
	if f.Source != "" {
		said += ", at `" + strings.ReplaceAll(f.Source, "*", "#") + "`"
	}
	plain := Failure{Test: f.Test, Heading: phrase.Stable(f.Heading), Assertion: said}
	return plain.asGist(Failure{Assertion: phrase.WithoutCircumstances(f.Assertion), Compared: f.Compared}.direction())
}

// FormerWording returns the text of [Wording] in release 0.8; "" if that is the same. "whole" is [Try.Former].
func FormerWording(f Failure, whole *Failure) (text string) {
	switch {
	case whole != nil:
		text, _ = Wording(*whole, nil)
	case f.Compared.direction() != 0:
		f.Compared = Compared{}
		text, _ = Wording(f, nil)
	}
	return text
}
