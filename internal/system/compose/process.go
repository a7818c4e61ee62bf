package compose

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/system"
)

// setProcess says how the main process of a service starts.
func setProcess(role *system.Role, s types.ServiceConfig) {
	role.TTY, role.StdinOpen = s.Tty, s.StdinOpen
	role.MemLimit = max(0, int64(s.MemLimit))
	if s.Deploy != nil && s.Deploy.Resources.Limits != nil {
		role.MemLimit = cmp.Or(max(0, int64(s.Deploy.Resources.Limits.MemoryBytes)), role.MemLimit)
	}
	if s.Init != nil && *s.Init {
		role.InitProcess = s.Init
	}
	for _, name := range slices.Sorted(maps.Keys(s.Ulimits)) {
		if l := s.Ulimits[name]; l != nil {
			role.Ulimits = append(role.Ulimits, fmt.Sprintf("%s=%d:%d", name, cmp.Or(l.Single, l.Soft), cmp.Or(l.Single, l.Hard)))
		}
	}
}
