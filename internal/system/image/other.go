//go:build !linux

package image

import (
	"errors"
	"io"
)

func unpack(io.ReadSeeker, string, bool) error { return errors.New("images need Linux") }
