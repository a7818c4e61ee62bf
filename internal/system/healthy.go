package system

import (
	"slices"

	"whitewater/internal/base/yamlfile"
)

// validateHealthy checks the calls of `healthy`. They differ from those of an action in the key `on`, which can also name a role.
func validateHealthy(s *System, v yamlfile.Value) {
	calls := slices.Clone(s.Healthy)
	for i, call := range calls {
		if call.On != "" {
			yamlfile.OneOf(v.At(i, "on"), "set of nodes", call.On, append([]string{OnLeader}, s.Roles.Names()...))
		}
		if call.On == OnLeader && !s.ShowsLeader() {
			v.At(i, "on").Unresolved("needs to know the leader: add status with leader, or fixed_leader")
		}
		if call.Refused != "" {
			v.At(i, "refused").Wrong("these calls are repeated until all succeed: remove this key")
		}
		calls[i].On = ""
	}
	validateCalls(s, v, "healthy", calls)
}
