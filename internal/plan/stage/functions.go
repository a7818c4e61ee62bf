package stage

import "math"

// Functions are those that a hunt has seen nodes call, by situation. A situation is a role, or an event such as an election.
type Functions map[string][]Function

// Function is a candidate for a failpoint.
type Function struct {
	Name    string
	Promise float64 // above 0; it falls each time that a plan aims at the function
}

// Draw returns a function of a situation; "" if it has none. It strongly favours promise, so a hunt seldom repeats itself.
func (all Functions) Draw(d Dice, situation string) (name string) {
	least := math.Inf(1)
	for _, f := range all[situation] {
		if ticket := d.ExpFloat64() / math.Pow(f.Promise, 4); ticket < least {
			name, least = f.Name, ticket
		}
	}
	return name
}
