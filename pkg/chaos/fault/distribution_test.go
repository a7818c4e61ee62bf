package fault

import (
	"math"
	"slices"
	"testing"

	"whitewater/pkg/chaos/random"
)

func TestDistributions(t *testing.T) {
	const draws = 200_000
	for _, row := range []struct {
		distribution        string
		mean, least, most   float64
		median, ninetyNinth float64
	}{
		{Uniform, 300, 200, 400, 300, 398},
		{Normal, 300, 0, 700, 300, 532.6},
		{Exponential, 400, 300, 1300, 369.3, 760.5},
		{Pareto, 349.4, 300, 2300, 326, 664.2},
		{Nested, 325, 300, 400, 318.7, 389.2},
	} {
		f := Fault{DelayMS: 300, JitterMS: 100, Distribution: row.distribution}
		var sum float64
		var all []float64
		for i := range uint64(draws) {
			u := random.Draw(1, random.Key{Purpose: "jitter", N: i})
			v := random.Draw(1, random.Key{Purpose: "range", N: i})
			ms := f.drawDelay(u, v).Seconds() * 1000
			sum += ms
			all = append(all, ms)
		}
		slices.Sort(all)
		for name, pair := range map[string][2]float64{
			"mean": {sum / draws, row.mean}, "median": {all[draws/2], row.median}, "99th of 100": {all[draws*99/100], row.ninetyNinth},
		} {
			if math.Abs(pair[0]-pair[1]) > 0.015*pair[1] {
				t.Errorf("%s: %s %.1f ms, want %.1f", row.distribution, name, pair[0], pair[1])
			}
		}
		if all[0] < row.least || all[draws-1] > row.most {
			t.Errorf("%s: from %.1f to %.1f ms, want from %.1f to %.1f at most", row.distribution, all[0], all[draws-1], row.least, row.most)
		}
		for _, u := range []float64{0, math.Nextafter(1, 0)} {
			if d := f.drawDelay(u, u); d < 0 || d.Seconds()*1000 > row.most {
				t.Errorf("%s: %v for %v", row.distribution, d, u)
			}
		}
		if d := (&Fault{DelayMS: 1, JitterMS: 10, Distribution: row.distribution}).drawDelay(0, 0); d < 0 {
			t.Errorf("%s: %v", row.distribution, d)
		}
	}
}
