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
