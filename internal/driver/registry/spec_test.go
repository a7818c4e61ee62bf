package registry

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

func TestSpec_With(t *testing.T) {
	mongo, redis := Spec{Driver: "mongodb", URL: "u", ReadConcern: "local"}, Spec{Driver: "redis", Wait: 1}
	if got, err := mongo.With("write_concern=1"); err != nil || got.WriteConcern != "1" || got.ReadConcern != "local" || got.URL != "u" {
		t.Errorf("%+v, %v", got, err)
	}
	if got, err := redis.With("wait=0"); err != nil || got.Wait != 0 {
		t.Errorf("%+v, %v", got, err)
	}
	for setting, want := range map[string]string{
		"write_concern=0": "from 1 to 9", "read_concern=fast": "linearizable", "wait=1": "only the driver redis", "reads=after-sync": "primary",
		"driver=etcd": "KEY=VALUE", "reads": "KEY=VALUE",
	} {
		if _, err := mongo.With(setting); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want an error with %q", setting, err, want)
		}
	}
}

func TestHTTP_LockNeedsCreate(t *testing.T) {
	s := Spec{Driver: "http", Requests: drivertest.RaftNodeRequests()}
	if _, err := workload.Choose("lock", s.Kinds()); err != nil {
		t.Error(err)
	}
	delete(s.Requests, "create")
	for _, name := range []string{"lock", "counter"} {
		if _, err := workload.Choose(name, s.Kinds()); err == nil || !slices.Contains(s.Kinds(), load.CAS) {
			t.Errorf("%s runs with %v", name, s.Kinds())
		}
	}
}
