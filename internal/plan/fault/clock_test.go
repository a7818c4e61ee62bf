package fault

import (
	"testing"
	"time"

	"whitewater/internal/system"
)

func TestLongestJump_ADayNeedsAPromiseOrAWorkload(t *testing.T) {
	const application = "tests: tests, roles: {db: {command: [db]}}"
	for keys, want := range map[string]time.Duration{
		application:                              10 * time.Second,
		application + ", survives: [long_jumps]": 24 * time.Hour,
		"command: [db], ports: [client], client: {driver: redis, url: 'redis://${listen.client}'}": 24 * time.Hour,
	} {
		sys, err := system.Parse("x.yaml", []byte("{name: x, "+keys+"}"))
		if err != nil {
			t.Fatal(err)
		}
		if got := longestJump(sys); got != want {
			t.Errorf("%s: %v, want %v", keys, got, want)
		}
	}
}
