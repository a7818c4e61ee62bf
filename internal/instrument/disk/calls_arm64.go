//go:build linux

package disk

import (
	"golang.org/x/sys/unix"

	"whitewater/internal/base/reexec"
)

const arch = unix.AUDIT_ARCH_AARCH64

const sysMkdir = unix.SYS_MKDIRAT // there is no older call

var oldCalls []call

// On arm64 the kernel decides about EINTR from a value that a tracer cannot change.
const canRepeat = false

func tracerHelpers() []reexec.Helper { return nil }
