package phrase

import "regexp"

var colour = regexp.MustCompile("\x1b\\[[0-9;?]*[A-Za-z]")

// WithoutColours removes the sequences that only a terminal understands.
func WithoutColours(text string) string { return colour.ReplaceAllString(text, "") }
