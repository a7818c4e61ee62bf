package diskfault

import (
	"whitewater/internal/instrument/disk"
)

type (
	Change    = disk.Change
	Disk      = disk.Disk
	Effect    = disk.Effect
	Failpoint = disk.Failpoint
	Fault     = disk.Fault
	Hit       = disk.Hit
	Loss      = disk.Loss
	Outcome   = disk.Outcome
	Point     = disk.Point
	Trap      = disk.Trap
	Volume    = disk.Volume
)

const (
	Fail          = disk.Fail
	Forever       = disk.Forever
	Freeze        = disk.Freeze
	KeepNothing   = disk.KeepNothing
	KeepPrefix    = disk.KeepPrefix
	KeepReordered = disk.KeepReordered
	KeepTorn      = disk.KeepTorn
	KeepZeros     = disk.KeepZeros
	Stall         = disk.Stall
)

var (
	ErrIncomplete  = disk.ErrIncomplete
	ErrUnsupported = disk.ErrUnsupported
)

func Arm(f Failpoint, disks ...*Disk) *Trap { return disk.Arm(f, disks...) }

func Calls() (all []string) { return disk.Calls() }

func Main() { disk.Main() }

func New(dir string) (*Disk, error) { return disk.New(dir) }

func NewTrap(release func()) (t *Trap, spring func(Hit) bool) { return disk.NewTrap(release) }

func Outcomes() []Outcome { return disk.Outcomes() }
