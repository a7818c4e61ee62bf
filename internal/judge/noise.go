package judge

import "slices"

// BlamesHost reports whether an excuse is about trouble of the host, which comes and goes whatever the plan is.
func BlamesHost(excuse string) bool { return slices.Contains(hostExcuses(), excuse) }

func hostExcuses() []string {
	return []string{"out-of-memory", "full-host-disk", "taken-port", "dropped-packets", "stalled-tracer", excuseCPU, excuseCPUMetric}
}
