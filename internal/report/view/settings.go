package view

import (
	"regexp"
	"strings"
)

// shellWord matches one word of a command line, with its quotes.
var shellWord = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+`)

// Settings returns the --set flags that changed the scenario, as they are typed. It returns "" if there were none.
func (r *Run) Settings() string {
	var flags []string
	words := shellWord.FindAllString(r.Again, -1)
	for i := 1; i < len(words); i++ {
		if words[i-1] == "--set" {
			flags = append(flags, "--set "+words[i])
		}
	}
	return strings.Join(flags, " ")
}
