package system

import (
	"cmp"
	"time"

	"whitewater/internal/base/yamlfile"
)

// UsualFailover is the failover time that the harness assumes for a system whose file states none.
const UsualFailover = 1500 * time.Millisecond

// UsualPatience is how long a wait may go without progress in a system with the usual failover time.
const UsualPatience = 10 * time.Second

// Timer is one of the system's own time limits, which a flag of a scenario may change.
type Timer struct {
	Default yamlfile.Duration `yaml:"default"`
	Flag    string            `yaml:"flag"` // without dashes; "": no flag changes it
}

// Value returns the timer's length on nodes that run with these flags; 0: not known.
func (t Timer) Value(flags map[string]string) time.Duration {
	if d, err := time.ParseDuration(flags[t.Flag]); err == nil {
		return d
	}
	return time.Duration(t.Default)
}

// Timers are the time limits of a system that elects its leader as Raft does.
type Timers struct {
	Election  Timer `yaml:"election"` // the lower end of the election timeout
	Heartbeat Timer `yaml:"heartbeat"`
}

// PromisesTime reports whether the file states how soon the system recovers. Otherwise the system cannot be late, only slow.
func (s *System) PromisesTime() bool { return s.Failover != 0 || s.Recovery != 0 }

// Stretch converts a time that suits a system with the given failover time into one that suits this system. It never shortens a time,
// because short times also cover the delays of a busy machine.
func (s *System) Stretch(d, suits time.Duration) time.Duration {
	return time.Duration(float64(d) * max(1, float64(s.Failover.Or(UsualFailover))/float64(suits)))
}

// Patience returns how long the harness waits for a system that makes no progress, unless a scenario says otherwise.
func (s *System) Patience() time.Duration {
	return s.Recovery.Or(s.Stretch(UsualPatience, UsualFailover))
}

// ElectionTimeout returns how long a node goes without its leader before it acts. If the file does not say, it is an estimate: a failover
// takes a random timeout of up to twice this length, and an election.
func (s *System) ElectionTimeout(flags map[string]string) time.Duration {
	return cmp.Or(s.Timers.Election.Value(flags), electionTimeoutFor(s.Failover.Or(UsualFailover)))
}

func electionTimeoutFor(failover time.Duration) time.Duration { return failover * 2 / 5 }

// MostLongestTimeout is the limit of System.LongestTimeout.
const MostLongestTimeout = 1000 * time.Hour

// PastTimeouts returns a time within which the longest time-out runs out, and a periodic task notices that.
func (s *System) PastTimeouts() time.Duration {
	longest := time.Duration(s.LongestTimeout)
	return longest + max(longest/20, min(longest+UsualPatience, 2*time.Minute))
}
