package monitoring_test

import (
	"testing"

	"whitewater/pkg/chaos/socket"
)

// reservePort returns a loopback address that stays free for one server during the test, also over restarts.
func reservePort(t *testing.T) string {
	t.Helper()
	port, err := socket.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := port.Close(); err != nil {
			t.Error(err)
		}
	})
	return port.Addr().String()
}
