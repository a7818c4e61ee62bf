package survey

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// withoutValues leaves out the routes whose name has a random word, such as the code of a short link. Such a name was new after a moment
// by which the load had made all its requests, and an older name has a value in its place.
// It takes "least" such names to show that.
func (s *Survey) withoutValues(routes []route, since int64, least int) []route {
	hasValue := map[route]bool{}
	for _, older := range routes {
		if !strings.Contains(older.name, request.Value) || s.routes[older].first >= since {
			continue
		}
		text := regexp.QuoteMeta(strings.ToValidUTF8(older.name, ""))
		pattern := regexp.MustCompile("^" + strings.ReplaceAll(text, regexp.QuoteMeta(request.Value), `(\{\}|[\w-]+)`) + "$")
		alike := slices.DeleteFunc(slices.Clone(routes), func(one route) bool {
			return one.link != older.link || s.routes[one].first < since || !pattern.MatchString(one.name)
		})
		for _, one := range alike {
			hasValue[one] = hasValue[one] || len(alike) >= least
		}
	}
	return slices.DeleteFunc(routes, func(one route) bool { return hasValue[one] })
}
