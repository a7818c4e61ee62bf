package metric

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/evidence/observe"
)

// Selector chooses series as in PromQL: a name, and perhaps matchers for labels.
type Selector struct {
	Name     string
	text     string
	matchers []matcher
}

type matcher struct {
	label   string
	pattern *regexp.Regexp
	negated bool
}

const (
	plainName  = `[a-zA-Z_:][\w:]*`
	quotedName = `"[^"\\{=]+"`
)

var (
	selectorForm = regexp.MustCompile(`(?s)^\s*(?:(` + plainName + `)\s*(?:\{(.*)\})?|\{\s*(` + quotedName + `)\s*(?:,(.*))?\})\s*$`)
	matcherForm  = regexp.MustCompile(`^\s*([a-zA-Z_]\w*|` + quotedName + `)\s*(=~|!~|!=|=)\s*("(?:[^"\\]|\\.)*"|'[^']*'|` + "`[^`]*`" + `)\s*(?:,|$)`)
	plainForm    = regexp.MustCompile(`^` + plainName + `$`)
)

// ParseSelector reads a text such as `requests_total{code=~"5..", path!="/"}` or `{"http.requests", "status.code"="500"}`.
func ParseSelector(text string) (Selector, error) {
	parts := selectorForm.FindStringSubmatch(text)
	if parts == nil {
		return Selector{}, errors.New(`write the name of one metric, perhaps with labels, such as requests_total{code="500"} or {"http.requests"}; functions and operators are not read`)
	}
	s := Selector{Name: parts[1] + strings.Trim(parts[3], `"`), text: strings.TrimSpace(text)}
	for rest := parts[2] + parts[4]; strings.TrimSpace(rest) != ""; {
		m := matcherForm.FindStringSubmatch(rest)
		if m == nil {
			return s, fmt.Errorf(`cannot read %s: write a label, one of =, !=, =~ and !~, and a value in quotes, such as code="500"`, strings.TrimSpace(rest))
		}
		one, err := newMatcher(strings.Trim(m[1], `"`), m[2], m[3])
		if err != nil {
			return s, err
		}
		s.matchers, rest = append(s.matchers, one), rest[len(m[0]):]
	}
	return s, nil
}

func newMatcher(label, operator, quoted string) (m matcher, err error) {
	value := quoted[1 : len(quoted)-1]
	if quoted[0] == '"' {
		if value, err = strconv.Unquote(quoted); err != nil {
			return m, fmt.Errorf(`%s has a wrong escape: write \\ for a backslash`, quoted)
		}
	}
	if !strings.HasSuffix(operator, "~") {
		value = regexp.QuoteMeta(value)
	}
	if _, err := regexp.Compile(value); err != nil {
		return m, fmt.Errorf("the label %s: %w", label, err)
	}
	m = matcher{label: label, negated: operator[0] == '!'}
	m.pattern, err = regexp.Compile("^(?s:" + value + ")$")
	return m, err
}

// Matches reports whether the selector chooses the series with an [observe.Key]. A label that is missing counts as empty.
func (s Selector) Matches(key string) bool {
	if name, _, _ := strings.Cut(key, "{"); name != s.Name {
		return false
	}
	for _, m := range s.matchers {
		if value, _ := observe.Label(key, m.label); m.pattern.MatchString(value) == m.negated {
			return false
		}
	}
	return true
}

func (s Selector) String() string { return s.text }

// needsQuotes reports whether it has a name that servers escape unless they are asked not to.
func (s Selector) needsQuotes() bool {
	return !plainForm.MatchString(s.Name) || slices.ContainsFunc(s.matchers, func(m matcher) bool { return !plainForm.MatchString(m.label) })
}
