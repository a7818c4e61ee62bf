package system

import "testing"

func TestSystem_Here(t *testing.T) {
	s := &System{folder: "/systems"}
	if got, want := s.Here("${here}/node-${name}"), "/systems/node-${name}"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
