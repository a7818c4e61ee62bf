package plan

import (
	"maps"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// instruments returns the options that put the disk model or the tracer into the nodes, by their names in [ClusterSpec].
func instruments(o *cluster.Options) map[string]*bool {
	return map[string]*bool{"disks": &o.Disks, "clocks": &o.Clocks, "drift": &o.Drift, "skips": &o.Skips, "functions": &o.Functions, "coverage": &o.Coverage}
}

// Instruments returns the names of those that the nodes of a system run under in this plan, in order.
func (s *Plan) Instruments(sys *system.System) []string {
	var o cluster.Options
	s.Fit(sys).Prepare(&o)
	o.Skips = o.Skips || MaySkip(s, sys)
	all := instruments(&o)
	maps.DeleteFunc(all, func(_ string, on *bool) bool { return !*on })
	return slices.Sorted(maps.Keys(all))
}

func (c ClusterSpec) prepare(o *cluster.Options) {
	for name, on := range instruments(o) {
		*on = *on || slices.Contains(c.Instruments, name)
	}
	o.Clocks, o.Functions = o.Clocks || o.Drift, o.Functions || o.Coverage
}

func (c ClusterSpec) validateInstruments(v stage.Value) {
	for _, name := range c.Instruments {
		yamlfile.OneOf(v.Value, "instrument", name, slices.Sorted(maps.Keys(instruments(&cluster.Options{}))))
	}
}
