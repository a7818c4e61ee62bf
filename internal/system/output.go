package system

import (
	"fmt"
	"regexp"

	"whitewater/internal/base/yamlfile"
)

// Output has regular expressions for the lines that a node prints.
type Output struct {
	Fail   yamlfile.Words `yaml:"fail"`   // lines that fail a run, besides panics, failed assertions and reports of sanitizers
	Ignore yamlfile.Words `yaml:"ignore"` // lines that never do
}

// Patterns returns the compiled expressions.
func (o Output) Patterns() (fail, ignore []*regexp.Regexp, err error) {
	if fail, err = compileLines(o.Fail); err == nil {
		ignore, err = compileLines(o.Ignore)
	}
	return fail, ignore, err
}

func compileLines(texts []string) (patterns []*regexp.Regexp, err error) {
	for _, text := range texts {
		p, err := regexp.Compile(text)
		if err != nil {
			return nil, fmt.Errorf(`%w: write \ before a character that stands for itself`, err)
		}
		if p.MatchString("") {
			return nil, fmt.Errorf("%q matches even an empty line: write a text that the line must contain", text)
		}
		patterns = append(patterns, p)
	}
	return patterns, nil
}
