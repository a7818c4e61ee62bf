package checklist

// Bug tells the findings of a list apart.
type Bug struct {
	Failed string `json:"failed"` // the test, or else what a check has said, without its values
	Place  string `json:"place"`  // the service that has met the fault; for a check, the link or the service of the item
	// Call and Request are the site. Both are empty for a check.
	Call    string `json:"call,omitempty"`
	Request string `json:"request,omitempty"`
}

// Is reports whether two faults have shown the same failure: one test has failed after one service met them in one call, or at one request.
func (b Bug) Is(other Bug) bool {
	return b.Failed == other.Failed && b.Place == other.Place && (b.Call == other.Call || b.Request == other.Request)
}
