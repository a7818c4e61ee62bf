package checklist

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// withoutValues leaves out the routes whose name has a random word, such as the code of a short link. Such a name was new after a moment
// by which the load had made all its requests, and an older name has a value in its place.
func (s *Survey) withoutValues(routes []route, since int64) []route {
	patterns := map[link][]*regexp.Regexp{}
	for _, one := range routes {
		if strings.Contains(one.name, request.Value) && s.routes[one].first < since {
			text := strings.ReplaceAll(regexp.QuoteMeta(strings.ToValidUTF8(one.name, "")), regexp.QuoteMeta(request.Value), `(\{\}|[\w-]+)`)
			patterns[one.link] = append(patterns[one.link], regexp.MustCompile("^"+text+"$"))
		}
	}
	return slices.DeleteFunc(routes, func(one route) bool {
		isNew := s.routes[one].first >= since
		return isNew && slices.ContainsFunc(patterns[one.link], func(p *regexp.Regexp) bool { return p.MatchString(one.name) })
	})
}
