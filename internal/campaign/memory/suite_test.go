package memory

import (
	"testing"

	"whitewater/internal/network/request/trap"
)

func TestSuite_AJobThatRacesWithACallDoesNotChangeIt(t *testing.T) {
	call, flush, background := KeyOf("GET /entries"), KeyOf("flush"), KeyOf(trap.Background)
	with := func(inCall, asJob int) Suite {
		return Suite{Calls: map[Key]Call{
			call:       {Causes: map[Key]Range{flush: {inCall, inCall}}},
			background: {Causes: map[Key]Range{flush: {asJob, asJob}}},
		}}
	}
	inside, outside, never := with(1, 0), with(0, 1), with(0, 0)
	if inside.causesOther(call, outside) || outside.causesOther(call, inside) {
		t.Error("the call has changed")
	}
	if !never.causesOther(call, inside) || !inside.causesOther(background, outside) {
		t.Error("a new request, or a new job, is no change")
	}
}
