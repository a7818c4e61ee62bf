package launch

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"whitewater/internal/base/secret"
)

var shellName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// Assignments returns what must stand before a command so that a compose file gets the same variables. A value that may be a secret is
// not shown: the shell then demands that the variable is set.
func (s *Launcher) Assignments() (text string) {
	hider := secret.New(s.System.Secrets)
	for _, name := range slices.Sorted(maps.Keys(s.System.Environment)) {
		value := s.System.Environment[name]
		if !secret.IsPlain(name, value) || hider.Hide(value) != value {
			value = "${" + name + "?}"
		}
		if shellName.MatchString(name) {
			text += fmt.Sprintf("%s=%s ", name, value)
		}
	}
	return text
}
