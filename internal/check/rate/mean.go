package rate

import "slices"

// PerSecond returns the mean rate of a counter from its first reading above 0 to its last reading. The readings must be of one process,
// in order. It returns 0 if they span less than a second, because a single event would then distort the rate.
func PerSecond(readings []Reading) float64 {
	begin := slices.IndexFunc(readings, func(r Reading) bool { return r.Value > 0 })
	if begin < 0 {
		return 0
	}
	first := readings[begin]
	last := readings[len(readings)-1]
	seconds := last.Seconds - first.Seconds
	if seconds < 1 {
		return 0
	}
	return (last.Value - first.Value) / seconds
}
