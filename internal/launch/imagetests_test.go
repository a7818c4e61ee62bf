package launch

import (
	"testing"

	"whitewater/internal/system"
)

func TestSpareClients_ThatShareAnImage(t *testing.T) {
	for command, want := range map[string]int{"sleep": 2, "work": 0} {
		sys := &system.System{Roles: []system.Role{
			{Name: "web"}, {Name: "a", Command: []string{"sleep"}}, {Name: "b", Command: []string{command}},
		}}
		sys.Roles[0].Image, sys.Roles[1].Image, sys.Roles[2].Image = "web", "tests", "tests"
		sys.Tests.Services = []string{"a", "b"}
		if got := spareClients(sys); len(got) != want {
			t.Errorf("b runs %s: %v are spared", command, got)
		}
	}
}

func TestSpareClients_NotAWorkerFromTheirImage(t *testing.T) {
	for name, change := range map[string]func(*system.Role){
		"entrypoint": func(r *system.Role) { r.Entrypoint = &[]string{"work"} },
		"variable":   func(r *system.Role) { r.Env = map[string]string{"ROLE": "worker"} },
	} {
		sys := &system.System{Roles: []system.Role{{Name: "web"}, {Name: "a"}, {Name: "b"}}}
		sys.Roles[0].Image, sys.Roles[1].Image, sys.Roles[2].Image = "web", "tests", "tests"
		sys.Tests.Services = []string{"a", "b"}
		change(&sys.Roles[2])
		if got := spareClients(sys); len(got) != 0 {
			t.Errorf("b has its own %s, but %v are spared", name, got)
		}
	}
}
