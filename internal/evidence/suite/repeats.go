package suite

// Record is what a run knows about its suite from other runs.
type Record struct {
	Study   Study              `json:"study"`
	Repeats map[string]Repeats `json:"repeats,omitempty"` // by the form of a wrong result
	// Controls has the answer for each failure and fault that had one.
	Controls map[string]Control `json:"controls,omitempty"`
	// Cancelled says that the run needs a study, and that this was cancelled.
	Cancelled bool `json:"cancelled,omitempty"`
}

// Repeats is what further runs of a plan have shown about a wrong result.
type Repeats struct {
	Missed int `json:"missed,omitempty"` // runs without it
	// Recurred has a number for each run with it: how many tries that took, from the fault on after which it had first come.
	Recurred []int `json:"recurred,omitempty"`
}

// The limits of repeats. Many bugs depend on timing, so one miss is too few.
const (
	mostMisses  = 2
	MostRepeats = 4
)

// Confirm reports whether a flake that the calm tries have missed would hardly have recurred so soon.
func (r Repeats) Confirm(s Study) bool {
	if len(r.Recurred) == 0 {
		return false
	}
	flakiness := 1 / float64(len(s.Calm)+2) // Laplace's rule of succession
	p := float64(1 + r.Missed)
	for _, tries := range r.Recurred {
		p *= min(1, float64(tries)*flakiness)
	}
	return p <= unlikely
}

// AreEnough reports whether no further run is worth its time.
func (r Repeats) AreEnough(s Study) bool {
	return r.Confirm(s) || r.Missed >= mostMisses || r.Missed+len(r.Recurred) >= MostRepeats
}
