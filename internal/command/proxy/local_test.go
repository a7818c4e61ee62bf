package proxy

import "testing"

func TestLocalLinks(t *testing.T) {
	links := localLinks(9)
	addresses := map[string]bool{}
	for _, l := range links {
		addresses[l.Listen] = true
		addresses[l.Upstream] = true
	}
	if len(links) != 72 || len(addresses) != 81 {
		t.Fatalf("%d links and 9 nodes have %d addresses, want 72 and 81", len(links), len(addresses))
	}
	l := links[8]
	got := [...]string{l.Name, l.Source, l.Target, l.Listen, l.Upstream}
	if want := [...]string{"n2->n1", "n2", "n1", "127.0.0.1:7121", "127.0.0.1:7101"}; got != want || !l.Enabled {
		t.Errorf("got %+v, want %q", l, want)
	}
}
