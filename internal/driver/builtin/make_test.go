package builtin

import (
	"testing"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/driver/registry"
	"whitewater/pkg/harness/load"
)

func TestDrivers_RefuseWithoutAServer(t *testing.T) {
	address := drivertest.ServeOnce(t, "") // it closes each connection
	for name, url := range map[string]string{"postgres": "postgres://postgres@" + address, "mongodb": "mongodb://" + address, "zookeeper": address} {
		d, _ := AskerOf(registry.Spec{Driver: name})
		t.Cleanup(d.Close)
		if reply := drivertest.NewClient(t, d.(load.Driver), url).Try(&load.Operation{Kind: load.Put, Key: "k", Input: "v"}); reply.Outcome != load.Refused {
			t.Errorf("%s: %+v", name, reply)
		}
		if answer, err := d.Ask(t.Context(), url, "{  }"); err == nil {
			t.Errorf("%s answers %v", name, answer)
		}
	}
}
