package plural

import "testing"

func TestCount(t *testing.T) {
	for one, many := range map[string]string{
		"election": "elections", "log entry": "log entries", "key": "keys", "loss": "losses", "batch": "batches",
	} {
		for n, want := range []string{"0 " + many, "1 " + one, "2 " + many} {
			if got := Count(n, one); got != want {
				t.Errorf("%q, want %q", got, want)
			}
		}
	}
}
