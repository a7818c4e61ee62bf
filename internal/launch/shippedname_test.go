package launch

import "testing"

func TestShippedName(t *testing.T) {
	const changed = "../command/hunt/released/c19c431d/redis.yaml"
	for path, want := range map[string]string{"redis": "redis", "../../examples/redis.yaml": "redis", changed: changed} {
		if got := ShippedName(path); got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}
