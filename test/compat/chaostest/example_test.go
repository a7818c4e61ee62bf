package chaostest_test

import (
	"encoding/json"
	"io"
	"net"
	"testing"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/chaostest"
)

// A test of how something bears a slow network, and one that breaks.
func ExampleNewLink() {
	test := func(t *testing.T, server string) { // server is the address of what is tested
		link := chaostest.NewLink(t, server)
		c, err := net.DialTimeout("tcp", link.Addr, time.Second)
		if err != nil {
			t.Fatal(err)
		}
		link.AddToxic(chaos.Toxic{Type: chaos.ToxicLatency, Attributes: json.RawMessage(`{"latency": 200, "jitter": 50}`)})
		link.ResetConnections()
		if _, err := c.Read(make([]byte, 1)); err == nil || err == io.EOF {
			t.Errorf("read: %v, want a reset", err)
		}
	}
	_ = test
}
