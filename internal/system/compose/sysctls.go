package compose

import (
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/system"
)

func (r *reader) setSysctls(role *system.Role, s types.ServiceConfig) {
	for _, name := range slices.Sorted(maps.Keys(s.Sysctls)) {
		if !system.IsSysctl(name) {
			r.ignore(s.Name, "sysctls: "+name)
			continue
		}
		if role.Sysctls == nil {
			role.Sysctls = map[string]string{}
		}
		role.Sysctls[name] = s.Sysctls[name]
	}
}
