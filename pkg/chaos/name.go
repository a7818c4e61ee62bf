package chaos

import (
	"fmt"
	"strings"
	"unicode"
)

const maxNameBytes = 1024

// validateName checks a name that a user chooses. The name appears in paths, labels, logs and terminals.
func validateName(name string) error {
	if name == "" {
		return ErrMissingField.more(": name")
	}
	if len(name) > maxNameBytes || strings.ContainsFunc(name, unicode.IsControl) {
		return fmt.Errorf("name %.64q: must have at most %d bytes and no control characters", name, maxNameBytes)
	}
	return nil
}
