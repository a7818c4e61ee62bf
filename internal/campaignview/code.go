package campaignview

import (
	"html/template"
	"regexp"
)

// inBackticks does not match between two quotations in the style of `this', which messages of other programs may have.
var inBackticks = regexp.MustCompile("\\B`([^`]+)`\\B")

// withCode returns a text as HTML in which words in backticks are code. All other markup is escaped.
func withCode(text string) template.HTML {
	escaped := template.HTMLEscapeString(text)
	return template.HTML(inBackticks.ReplaceAllString(escaped, "<code>$1</code>"))
}
