package listed

import "time"

// Decision is one step on the way of a fault to its mark. A list's journal has one on each line.
type Decision struct {
	At    time.Time `json:"at"`
	Fault string    `json:"fault"` // see [Fault.Name]
	Site  Site      `json:"site,omitzero"`
	Nth   int       `json:"nth"`            // the occurrence at that site, from 1
	Test  string    `json:"test,omitempty"` // the only test that has run; "": all have
	Run   int       `json:"run,omitempty"`  // the number of the run that last had the fault at this site; 0: none has

	Outcome  string   `json:"outcome"`            // the name of the rule that has applied, such as "wrong-result"
	Standing Standing `json:"standing,omitempty"` // what the site has now; empty: it is still open
	Reason   string   `json:"reason"`             // that rule in words
	Seen     string   `json:"seen,omitempty"`     // what the run has shown
}
