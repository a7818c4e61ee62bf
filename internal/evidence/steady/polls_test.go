package steady

import (
	"testing"
	"time"
)

func TestTracker_TheRequestsOfRepeatedStartsAreNoPolls(t *testing.T) {
	const crashes, lifetime = 3, 1500 * time.Millisecond
	o := simulate(Role{}, nil, func(m moment) (Look, []Request) {
		life := min(m.age/lifetime, crashes)
		look := Look{Began: origin(life * lifetime), Runs: true, Failures: int(life), Listens: life == crashes}
		if age := m.age - life*lifetime; age == tick || age == 2*tick {
			return look, []Request{{From: "app", To: "db", Name: "MIGRATE", Answer: Served}}
		}
		return look, poll(life == crashes && m.age > life*lifetime && m.every(3*tick))
	})
	if polls := o.record.Services["app"].Polls; len(polls) != 1 || polls[0].Name != "POP" {
		t.Errorf("learned %v in %v", polls, o.watched)
	}
}

func TestTracker_TheLongestWatchIsMadeOnlyOnce(t *testing.T) {
	slowsDown := func(m moment) (Look, []Request) {
		return serving(), poll(m.every(30*second) || (m.age < time.Minute && m.every(second)))
	}
	known := State{"app": {Habit: Stays, Listens: true, Watched: 5 * second, LateEnd: longestWatch}}
	long := simulate(Role{}, known, slowsDown)
	later := simulate(Role{}, known.With(long.record.Services), slowsDown)
	if long.watched < longestWatch || later.watched > calmWatch {
		t.Errorf("it was watched for %v, and then for %v", long.watched, later.watched)
	}
	polls := later.record.Services["app"].Polls
	if len(polls) != 1 || polls[0].Every != 30*second {
		t.Errorf("the later run demands %v", polls)
	}
}
