package statement

import (
	"regexp"

	"whitewater/internal/network/request"
)

var formerNumber = regexp.MustCompile(`\d[\da-f_]+`)

// formerName returns the name that earlier releases gave to some statements. Scenarios may still use it.
func formerName(parts []part) string {
	names := make([]string, len(parts))
	for i, p := range parts {
		names[i] = formerNumber.ReplaceAllString(p.outline, request.Value)
	}
	return joined(names)
}

// formerSession names a commit as earlier releases did: by the whole request before it, even if that was a savepoint.
type formerSession struct{ previous string }

func (s *formerSession) run(parts []part) string {
	name := formerName(parts)
	before := s.previous
	s.previous = name
	if name == commit && before != "" {
		return commitAfter + before
	}
	return name
}

// aliases returns the former name if it is another one.
func aliases(name, former string) []string {
	if name == former {
		return nil
	}
	return []string{former}
}
