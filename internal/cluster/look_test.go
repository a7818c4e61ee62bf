package cluster

import (
	"testing"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/evidence/steady"
)

func TestLooker(t *testing.T) {
	t.Parallel()
	c, err := startServices(t, `
  sleeper: {command: [sleep, "600"], restart: always}
  loop: {command: ["true"], restart: always}
  job: {command: ["true"], may_end: true}
`)
	noError(t, err)
	looker := NewLooker(c)
	look := func() map[string]steady.Look {
		all := map[string]steady.Look{}
		for _, one := range looker.Look() {
			all[one.Node] = one
		}
		return all
	}
	first := look()
	drivertest.Eventually(t, "what each service does", func() bool {
		now := look()
		return now["front"].Listens && now["sleeper"].LongSleep && now["loop"].CleanExits > 1 && now["job"].Completed != 0
	})
	for _, node := range []string{"front", "sleeper"} {
		if now := look()[node]; now.Began != first[node].Began {
			t.Errorf("the process of %s began at %d, and then at %d", node, first[node].Began, now.Began)
		}
	}
	noError(t, c.AwaitHealthy(t.Context()))
}
