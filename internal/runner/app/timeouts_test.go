package app

import (
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

func TestTimeouts_PassOnceInARoundUnlessAConnectionIsForgotten(t *testing.T) {
	began := time.Now()
	var used time.Time
	settling := &Settling{forgottenUse: func() time.Time { return used }}
	if NewTimeouts(settingOf(&system.System{}), settling, nil, nil).Pending() {
		t.Error("a system without a longest time-out has one pending")
	}
	timeouts := NewTimeouts(settingOf(&system.System{LongestTimeout: yamlfile.Duration(time.Hour)}), settling, nil, nil)
	timeouts.passage = passage{began: began, over: true}
	if timeouts.Pending() {
		t.Error("it is pending after it has passed")
	}
	used = began.Add(time.Second)
	if !timeouts.Pending() {
		t.Error("it is not pending after the use of a forgotten connection")
	}
	used = time.Time{}
	timeouts.BeginRound()
	if !timeouts.Pending() {
		t.Error("it is not pending in the next round")
	}
}
