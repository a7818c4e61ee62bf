package ids

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Remedy says how a user gets a range of ids.
const Remedy = "install newuidmap (apt-get install uidmap), and if /etc/subuid has no line for you, " +
	"run sudo usermod --add-subuids 1000000-1065535 --add-subgids 1000000-1065535 $USER"

// span is one line of a map of ids.
type span struct{ inside, outside, size int }

// withRange maps the user's own id to 0, and from 1 on the ranges that a text in the form of /etc/subuid gives to one of the names.
func withRange(own int, text string, names ...string) []span {
	spans, next := []span{{0, own, 1}}, 1
	for line := range strings.Lines(text) {
		fields := strings.Split(strings.TrimSpace(line), ":")
		if len(fields) != 3 || !slices.Contains(names, fields[0]) {
			continue
		}
		first, firstErr := strconv.Atoi(fields[1])
		size, sizeErr := strconv.Atoi(fields[2])
		overlaps := func(s span) bool { return first < s.outside+s.size && s.outside < first+size } // the kernel would refuse the whole map
		if firstErr == nil && sizeErr == nil && size > 0 && !slices.ContainsFunc(spans, overlaps) {
			spans, next = append(spans, span{next, first, size}), next+size
		}
	}
	return spans
}

// unchanged maps each id that a text in the form of /proc/self/uid_map knows to itself.
func unchanged(text string) (spans []span) {
	for line := range strings.Lines(text) {
		var s span
		if _, err := fmt.Sscan(line, &s.inside, &s.outside, &s.size); err == nil {
			spans = append(spans, span{s.inside, s.inside, s.size})
		}
	}
	return spans
}

func hasMany(spans []span) bool { return len(spans) > 1 || len(spans) == 1 && spans[0].size > 1 }
