package attempt

// Origin says where a single fault has caused a failure, and what it did.
type Origin struct {
	Failed string `json:"failed"` // the test, or else what a check has said, without its values
	Place  string `json:"place"`  // the service that has met the fault; for a check, the link or the service of the fault
	// EndedBy names a node that has exited, the request of the fault, and any place in its code. Its last words differ with the fault.
	EndedBy string `json:"ended_by,omitempty"`

	// The rest is empty for a check.
	Call    string   `json:"call,omitempty"`
	Request string   `json:"request,omitempty"`
	Gist    string   `json:"gist,omitempty"`    // what the test has said
	Doubled []string `json:"doubled,omitempty"` // see [Facts]
}

// IsKnown reports whether the failure was traced to one fault.
func (o Origin) IsKnown() bool { return o.Place != "" || o.Failed != "" }
