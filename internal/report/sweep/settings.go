package sweep

import (
	"fmt"
	"slices"
	"strings"
)

// Setting is a flag of the nodes, without dashes in front, and the values to try.
type Setting struct {
	Flag   string
	Values []string
}

// Parse reads settings as a user writes them, as in heartbeat-interval=50ms,80ms.
func Parse(args []string) ([]Setting, error) {
	var settings []Setting
	for _, arg := range args {
		flag, list, found := strings.Cut(arg, "=")
		values := strings.Split(list, ",")
		switch {
		case !found || flag == "" || slices.Contains(values, ""):
			return nil, fmt.Errorf("%q: write a flag of raftnode and its values, as in heartbeat-interval=50ms,80ms", arg)
		case slices.ContainsFunc(settings, func(s Setting) bool { return s.Flag == flag }):
			return nil, fmt.Errorf("%s is given twice: write all its values in one list, as in %s=%s,…", flag, flag, values[0])
		}
		for i, value := range values {
			if slices.Contains(values[:i], value) {
				return nil, fmt.Errorf("%s: the value %s is given twice: remove one", flag, value)
			}
		}
		settings = append(settings, Setting{flag, values})
	}
	return settings, nil
}

// Combinations returns every combination of values, in the order of the settings. Without settings there is one, which is empty.
func Combinations(settings []Setting) [][]string {
	all := [][]string{{}}
	for _, s := range settings {
		var longer [][]string
		for _, begun := range all {
			for _, value := range s.Values {
				longer = append(longer, append(slices.Clone(begun), value))
			}
		}
		all = longer
	}
	return all
}
