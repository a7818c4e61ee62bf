package system_test

import (
	"testing"

	"whitewater/pkg/harness/system"
)

// TestClient_Asker: the released method works in a program that imports only this package, on a system that no file describes.
func TestClient_Asker(t *testing.T) {
	for name, want := range map[string]bool{"redis": true, "mongodb": true, "etcd": false, "unknown": false} {
		var s system.System
		s.Client.Driver = name
		asker, ok := s.Client.Asker()
		if ok != want {
			t.Errorf("%s: got %t, want %t", name, ok, want)
		}
		if ok {
			asker.Close()
		}
	}
}
