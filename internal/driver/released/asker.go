package released

import (
	"whitewater/internal/driver/builtin"
	"whitewater/internal/driver/registry"
)

// This is the only init function of the module. registry/deprecated.go says why no value can replace it.
func init() { registry.SetAskerOf(builtin.AskerOf) }
