package runfolder

// KnownWarning is the Check of a warning about an accepted finding.
const KnownWarning = "known"

// Warning is something that breaks no promise, but deserves a look. It never changes a verdict.
type Warning struct {
	Check string `json:"check"`          // the check that has seen it
	Text  string `json:"text"`           // one line for people, which names the symptom
	When  int64  `json:"when,omitempty"` // when it was seen, as in a finding; 0: at no single moment
	// Since and Until enclose what has happened at an unknown moment, such as the loss of a write.
	Since int64 `json:"since,omitempty"`
	Until int64 `json:"until,omitempty"`
}

func (w Warning) String() string { return w.Check + ": " + w.Text }
