package plan

import (
	"fmt"
	"maps"
	"slices"
)

// With returns a copy of the scenario whose nodes have further flags of the nodes. Flags are named without dashes in front.
func (s *Plan) With(flags map[string]string) (*Plan, error) {
	for flag := range flags {
		if !flagName.MatchString(flag) {
			return nil, fmt.Errorf("%q is not a flag of a node: write it without dashes in front, as in heartbeat-interval", flag)
		}
		if slices.Contains(reservedFlags, flag) {
			return nil, fmt.Errorf("the harness sets --%s itself: choose another flag", flag)
		}
	}
	changed := *s
	changed.Cluster.Flags = maps.Clone(s.Cluster.Flags)
	if changed.Cluster.Flags == nil {
		changed.Cluster.Flags = map[string]string{}
	}
	maps.Copy(changed.Cluster.Flags, flags)
	return &changed, nil
}
