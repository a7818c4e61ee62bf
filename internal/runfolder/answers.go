package runfolder

// Answers counts the requests of test commands, as far as the harness sees them or is told of them.
type Answers struct {
	Served    int    `json:"served,omitempty"`
	Conflicts int    `json:"conflicts,omitempty"` // of those served: the answer was that something exists already
	Unclear   int    `json:"unclear,omitempty"`   // they may have been served
	Refused   int    `json:"refused,omitempty"`
	Refusal   string `json:"refusal,omitempty"` // describes the last

	Missing     int `json:"missing,omitempty"`      // of those served: nothing was found
	Denied      int `json:"denied,omitempty"`       // of those refused: because of the caller's login or pace
	Writes      int `json:"writes,omitempty"`       // they have succeeded, and are not known to be reads
	MaybeWrites int `json:"maybe_writes,omitempty"` // they have arrived, but may or may not have been carried out
}

// Heard returns how many requests were served, or may have been.
func (a Answers) Heard() int { return a.Served + a.Unclear }

// Since returns what has been added to earlier counts.
func (a Answers) Since(b Answers) Answers {
	if a.Refused == b.Refused {
		a.Refusal = ""
	}
	return Answers{
		a.Served - b.Served, a.Conflicts - b.Conflicts, a.Unclear - b.Unclear, a.Refused - b.Refused, a.Refusal,
		a.Missing - b.Missing, a.Denied - b.Denied, a.Writes - b.Writes, a.MaybeWrites - b.MaybeWrites,
	}
}

// LoadPeriod has the answers of a time in which the drivers ran.
type LoadPeriod struct {
	From int64 `json:"from"`
	To   int64 `json:"to"`
	Answers
}
