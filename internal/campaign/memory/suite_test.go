package memory

import (
	"testing"

	"whitewater/internal/network/request/trap"
)

func TestSuite_AJobThatRacesWithACallDoesNotChangeIt(t *testing.T) {
	call, flush, background := KeyOf("GET /entries"), KeyOf("flush"), KeyOf(trap.Background)
	causing := func(least, most int) Call { return Call{Causes: map[Key]Range{flush: {least, most}}} }
	inside := Suite{Calls: map[Key]Call{call: causing(1, 1), background: causing(0, 4)}}
	outside := Suite{Calls: map[Key]Call{background: causing(1, 4)}}
	shared := Suite{Calls: map[Key]Call{call: causing(1, 1), KeyOf("POST /refunds"): causing(1, 1), background: causing(0, 4)}}
	for name, c := range map[string]struct {
		call       Key
		one, other Suite
		isChanged  bool
	}{
		"a race":                {call, inside, outside, false},
		"a new request":         {call, Suite{}, inside, true},
		"a new job":             {background, Suite{}, outside, true},
		"two calls have had it": {call, shared, outside, true},
	} {
		if c.one.causesOther(c.call, c.other) != c.isChanged || c.other.causesOther(c.call, c.one) != c.isChanged {
			t.Errorf("%s: want %v", name, c.isChanged)
		}
	}
}
