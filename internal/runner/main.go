package runner

import (
	"slices"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/system/image"
)

// Main must be called first in the main function of a program that calls [Run], and in TestMain. Run starts the executable again, for
// machines and for disks that can fail. In such a process, Main does not return.
func Main() {
	disk.Main() // programs may also call it alone, so it has its own list: the launcher and the tracer
	reexec.Main(slices.Concat(helpers(), machine.Helpers(), container.Helpers(), image.Helpers(), ids.Helpers())...)
}
