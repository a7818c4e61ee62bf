package runfolder

// Selection is what has become of the tests of a suite when each ran alone.
type Selection struct {
	Tests []SingleTest `json:"tests,omitempty"` // in the suite's order; none if WhyNot is set
	// WhyNot says why attempts need the whole suite, and what to do about that.
	WhyNot string `json:"why_not,omitempty"`
	// IsSpoiled means that the whole suite has not passed afterwards, so that this system is of no further use.
	IsSpoiled bool `json:"spoiled,omitempty"`
}

// SingleTest is one of those runs, with the background work after it. Times are CLOCK_MONOTONIC nanoseconds.
type SingleTest struct {
	Name      string `json:"name"`
	From      int64  `json:"from"`
	To        int64  `json:"to"`
	RunsAlone bool   `json:"alone,omitempty"`
}

// IsSkipped reports whether the test has not run, because an earlier list knows it.
func (t SingleTest) IsSkipped() bool { return t.From == 0 }
