package draw

import (
	"cmp"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/harness/load"
)

// sometimes returns one of the choices with a probability, and otherwise the zero value.
func sometimes[T any](r stage.Dice, chance float64, choices ...T) (choice T) {
	if r.Chance(chance) {
		return stage.OneOf(r, choices...)
	}
	return choice
}

// drawClients draws how the clients behave. That costs no time, so it is independent of the faults.
func (d Drawer) drawClients(r stage.Dice, s *style) {
	l := &s.load
	if l.Data.ValueBytes < largeValue {
		l.OpsPerKey = sometimes(r, 0.2, 20, 20, 400)
	}
	if !d.System.Traits().Piped {
		l.OpsPerClient = sometimes(r, 0.15, 2, 5, 20)
	}
	if l.Rate > 0 && r.Chance(0.2) { // about once in this time, each client has its turn
		turn := time.Duration(float64(l.Clients) / l.Rate * float64(time.Second))
		l.Bursts = yamlfile.Duration(min(turn*stage.OneOf[time.Duration](r, 1, 3), s.times(0.15))) // every fault still meets some
	}
	if s.workload.AnyData && !d.System.Client.FollowLeader && !d.scope.Unlike && (s.pattern == ailing || !s.lull && r.Chance(0.25)) {
		l.Readers = min(s.nodes*stage.OneOf(r, 1, 2, 4), l.Clients/2)
	}
}

// largeValue is the size from which a load must be slow, or it would test only the machine.
const largeValue = 32 << 10

// drawData draws the keys and values, within what the system can store.
func (d Drawer) drawData(r stage.Dice, s *style) {
	l := &s.load
	l.Data = load.Data{
		KeyBytes:   sometimes(r, 0.3, 40, 300, 1000),
		ValueBytes: sometimes(r, 0.55, 300, 300, 5000, 5000, 70_000, 256<<10),
		Empty:      r.Chance(0.3),
	}
	if l.Data.KeyBytes+l.Data.ValueBytes > 0 {
		l.Data.Alphabet = sometimes(r, 0.8, load.AlphabetText, load.AlphabetBinary, load.AlphabetBinary)
	}
	if s.pattern == looping || s.pattern == ailing || s.lull { // these need many clients
		l.Data.ValueBytes = min(l.Data.ValueBytes, 2000)
	}
	l.Data = l.Data.Within(d.System.Client.MostData())
	if r.Chance(0.15) {
		l.Keys, l.Skew = stage.OneOf(r, 16, 64, 256), stage.OneOf(r, 0, 0.5, 0.9)
	}
	l.Preload = min(sometimes(r, 0.15, 30, 100, 300, 300, 1100), 70*l.Clients)
	if l.Data.ValueBytes >= largeValue {
		keepLight(r, l)
	}
	if s.cluster.Snapshots > 0 && (l.Data.ValueBytes >= largeValue || l.Preload > 300) { // each is large
		s.cluster.Snapshots = max(s.cluster.Snapshots, 50)
	}
	if l.Mix[string(load.Put)]+l.Mix[string(load.Append)] == 0 {
		l.Preload = 0
	}
	if l.Mix[string(load.Delete)] > 0 && r.Chance(0.15) { // most keys come and go
		l.Mix[string(load.Delete)] = max(l.Mix[string(load.Put)], l.Mix[string(load.Delete)])
	}
}

// keepLight limits a load with large values to a state of a few megabytes, and as many each second.
func keepLight(r stage.Dice, l *plan.LoadSpec) {
	l.Rate, l.Preload, l.Clients, l.Keys = min(cmp.Or(l.Rate, 200), 200), sometimes(r, 0.6, 20, 60), min(l.Clients, 8), min(l.Keys, 16)
	least := yamlfile.Duration(2 * leastTimeout)
	l.RequestTimeout, l.Deadline = max(l.RequestTimeout, least), max(l.Deadline, least)
}
