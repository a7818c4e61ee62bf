package system

import (
	"fmt"
	"testing"
)

func TestCompleteFromImages(t *testing.T) {
	server := Container{Image: "db", Pinned: &Pinned{Command: []string{"db"}, Ports: []int{5432}, Volumes: []string{"/data"}}}
	s := &System{Compose: true, Machines: true, Nodes: 3, Roles: Roles{
		{Name: "db", Container: server, Command: []string{"db", "--fast"}, MayEnd: true},
		{Name: "job", Container: server, Command: []string{"sleep", "1"}, MayEnd: true},
		{Name: "web", Container: Container{Image: "web", Pinned: &Pinned{}, Volumes: []string{"pages:/pages:ro"}}},
	}}
	s.CompleteFromImages()
	for i, want := range []string{"[p5432] false true true", "[] true true true", "[] false false true"} {
		if r := s.Roles[i]; fmt.Sprint(r.Ports, r.MayEnd, r.HasData(), r.IsWatched()) != want {
			t.Errorf("ports, may end, data, watched: want %s in %+v", want, r)
		}
	}
	if !s.Has(NoLoad) || s.Has(Clients) {
		t.Error("it has load without tests and client")
	}
	if s.Tests.Services = []string{"web"}; s.Has(NoLoad) || s.Has(ClientFaults) {
		t.Error("tests in a service are load, and no fault of the clients hits them")
	}
}
