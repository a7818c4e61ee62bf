package runfolder

// Answers counts the requests of test commands, as far as the harness sees them or is told of them.
type Answers struct {
	Served    int    `json:"served,omitempty"`
	Conflicts int    `json:"conflicts,omitempty"` // of those served: the answer was that something exists already
	Unclear   int    `json:"unclear,omitempty"`   // they may have been served
	Refused   int    `json:"refused,omitempty"`
	Refusal   string `json:"refusal,omitempty"` // describes the last
}

// Heard returns how many requests were served, or may have been.
func (a Answers) Heard() int { return a.Served + a.Unclear }

// Since returns what has been added to earlier counts.
func (a Answers) Since(b Answers) Answers {
	if a.Refused == b.Refused {
		a.Refusal = ""
	}
	return Answers{a.Served - b.Served, a.Conflicts - b.Conflicts, a.Unclear - b.Unclear, a.Refused - b.Refused, a.Refusal}
}

// LoadPeriod has the answers of a time in which the drivers ran.
type LoadPeriod struct {
	From int64 `json:"from"`
	To   int64 `json:"to"`
	Answers
}
