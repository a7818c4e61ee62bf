package rate

import "testing"

func TestPerSecond(t *testing.T) {
	for name, test := range map[string]struct {
		readings []Reading
		want     float64
	}{
		"no readings":    {nil, 0},
		"it never rises": {[]Reading{{}, {Seconds: 5}}, 0},
		"too short":      {[]Reading{{}, {Value: 1, Seconds: 1}, {Value: 2, Seconds: 1.01}}, 0},
		"a late start":   {[]Reading{{}, {Seconds: 7}, {Value: 1, Seconds: 8}, {Value: 18, Seconds: 10}}, 8.5},
	} {
		if got := PerSecond(test.readings); got != test.want {
			t.Errorf("%s: %v a second, want %v", name, got, test.want)
		}
	}
}
