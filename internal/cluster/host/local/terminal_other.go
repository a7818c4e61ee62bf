//go:build !linux

package local

import (
	"errors"
	"os"
)

// OpenTerminal needs Linux.
func OpenTerminal(_, _ string) (outer, inner *os.File, err error) {
	return nil, nil, errors.ErrUnsupported
}
