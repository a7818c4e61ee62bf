package attempt

// Evidence is what the requests of one run of the suite show about a fault at a request.
type Evidence struct {
	Call   string `json:"call,omitempty"`   // that was hit; "": none, or one of several that were open
	Answer string `json:"answer,omitempty"` // to that call: its status, "ok" or "no reply"
	// Done is how often the callee has served the request for that call or job, and Usual how often it does without faults.
	// Usual is 0 if they cannot be counted.
	Done  int `json:"done,omitempty"`
	Usual int `json:"usual,omitempty"`
	// IsSeries means that the fault has hit many requests. There is no other evidence then.
	IsSeries bool `json:"series,omitempty"`
	// IsWrite means that the request may change data.
	IsWrite bool `json:"write,omitempty"`
	// IsMasked means that the call was answered as usual, although the services have not done the usual work.
	IsMasked bool `json:"masked,omitempty"`
}
