//go:build !linux

package skip

import (
	"errors"
	"os"
	"time"
)

func newMemory() (*os.File, error) { return nil, errors.ErrUnsupported }

// Without memory there is no skipper that could call these.

func nap(time.Duration)                             {}
func lastTick() int64                               { return 0 }
func (*Skipper) expireLater()                       {}
func (*Board) wake()                                {}
func (*Skipper) expireSockets(int64) (int64, error) { return 0, nil }
