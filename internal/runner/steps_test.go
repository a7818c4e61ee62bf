package runner

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/plan"
)

// TestPauseBefore: a pause comes only where no later step waits for what happens in it.
func TestPauseBefore(t *testing.T) {
	s, err := plan.Parse("calm.yaml", []byte(`name: calm
description: Pauses in all places.
cluster: {nodes: 3}
timeline:
  - kill: n1
  - restart: n1
  - await: {ops: 1}
  - await: {ops: 1}
  - trigger: {when: {method: Raft.AppendEntries}, do: [partition: {groups: [n1, rest]}]}
    name: cut
  - load: pause
  - await: {fired: cut}
  - heal: cut
expect: {ok: {get: 1}}
`))
	if err != nil {
		t.Fatal(err)
	}
	var paused []int
	for i := range s.Timeline {
		if pauseBefore(s.Timeline, i, time.Second) > 0 {
			paused = append(paused, s.Timeline[i].Line())
		}
	}
	if want := []int{9}; !slices.Equal(paused, want) {
		t.Errorf("pauses before the steps in lines %v, want %v", paused, want)
	}
}
