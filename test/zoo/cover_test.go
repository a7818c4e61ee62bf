package zoo

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// coverSeed chooses the combinations of make test-all.
const coverSeed = 1

// groups returns the sets of dimensions whose values must all meet: each pair.
// The groups with the most values come first, because they set the number of runs.
func groups() [][]int {
	var all [][]int
	for i := range new(combination).dimensions() {
		for j := range i {
			all = append(all, []int{j, i})
		}
	}
	slices.SortStableFunc(all, func(a, b []int) int { return cmp.Compare(len(parts(b)), len(parts(a))) })
	return all
}

// parts returns all choices of values for a group. A part is a combination whose other fields are empty.
func parts(group []int) []combination {
	all := []combination{{}}
	for _, i := range group {
		var longer []combination
		for _, part := range all {
			d := part.dimensions()[i]
			for value := range strings.FieldsSeq(d.values) {
				*d.field = value
				longer = append(longer, part)
			}
		}
		all = longer
	}
	return all
}

// partsOf returns the part of a combination in each group.
func partsOf(c combination, groups [][]int) []combination {
	all := make([]combination, len(groups))
	whole := c.dimensions()
	for g, group := range groups {
		part := all[g].dimensions()
		for _, i := range group {
			*part[i].field = *whole[i].field
		}
	}
	return all
}

// complete fills the empty fields of a part at random. It returns the first n valid results, or fewer if they are too rare.
func complete(part combination, n int, random *rand.Rand) []combination {
	part, fits := part.styled()
	if !fits {
		return nil
	}
	part.style = cmp.Or(part.style, "plain")
	var fields []*string
	var values [][]string
	for _, d := range part.dimensions() {
		if *d.field == "" {
			fields = append(fields, d.field)
			values = append(values, strings.Fields(d.values))
		}
	}
	var valid []combination
	for tries := 0; tries < 100*n && len(valid) < n; tries++ {
		for i, field := range fields {
			*field = values[i][random.IntN(len(values[i]))]
		}
		if part.nonsense() == "" {
			valid = append(valid, part)
		}
	}
	return valid
}

// draw returns n random combinations.
func draw(seed uint64, n int) []combination {
	random := rand.New(rand.NewPCG(seed, 0))
	styles := strings.Fields(new(combination).dimensions()[1].values)
	var drawn []combination
	for len(drawn) < n {
		var part combination
		if random.IntN(5) == 0 { // the other styles have few combinations
			part.style = styles[random.IntN(len(styles))]
		}
		drawn = append(drawn, complete(part, 1, random)...)
	}
	return drawn
}

// cost estimates the processor time of a run. A longest timeout is dearest, because every process is then traced.
func (c combination) cost() (sum int) {
	for _, dear := range []bool{c.longestTimeout != "none", c.longestTimeout != "none", c.file == "compose", c.hasReplicas(), c.start != "at-once"} {
		if dear {
			sum++
		}
	}
	return sum
}

// cover returns few combinations that together have every valid part of every group.
// For each part that is still missing, it takes the random completion that adds the most other parts, and of those the cheapest.
func cover(seed uint64) []combination {
	const candidates = 150
	random := rand.New(rand.NewPCG(seed, 0))
	all := groups()
	covered := map[combination]bool{}
	var chosen []combination
	for _, group := range all {
		for _, part := range parts(group) {
			if covered[part] {
				continue
			}
			var best combination
			var bestAdds []combination
			for _, c := range complete(part, candidates, random) {
				adds := slices.DeleteFunc(partsOf(c, all), func(p combination) bool { return covered[p] })
				isCheaper := len(adds) == len(bestAdds) && c.cost() < best.cost()
				if len(adds) > len(bestAdds) || isCheaper {
					best = c
					bestAdds = adds
				}
			}
			for _, added := range bestAdds {
				covered[added] = true
			}
			if len(bestAdds) > 0 {
				chosen = append(chosen, best)
			}
		}
	}
	return chosen
}

// hasValidCompletion tries all values for the empty fields of a part.
func hasValidCompletion(part combination) bool {
	part, fits := part.styled()
	if !fits {
		return false
	}
	part.style = cmp.Or(part.style, "plain") // it goes with everything
	dimensions := part.dimensions()
	empty := slices.DeleteFunc(dimensions[:], func(d dimension) bool { return *d.field != "" })
	var try func(rest []dimension) bool
	try = func(rest []dimension) bool {
		if len(rest) == 0 {
			return part.nonsense() == ""
		}
		for value := range strings.FieldsSeq(rest[0].values) {
			*rest[0].field = value
			if try(rest[1:]) {
				return true
			}
		}
		return false
	}
	return try(empty)
}

func TestCover_HasEveryValidPair(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	chosen := cover(coverSeed)
	all := groups()
	covered := map[combination]bool{}
	for _, c := range chosen {
		parsed, err := parse(c.String())
		if err != nil || parsed != c {
			t.Errorf("%s is read back as %s: %v", c, parsed, err)
		}
		for _, part := range partsOf(c, all) {
			covered[part] = true
		}
	}
	for _, group := range all {
		for _, part := range parts(group) {
			if !covered[part] && hasValidCompletion(part) {
				t.Errorf("no combination has %s", part)
			}
		}
	}
	t.Logf("%d combinations cover %d parts", len(chosen), len(covered))
}
