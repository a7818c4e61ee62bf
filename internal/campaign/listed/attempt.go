package listed

import (
	"slices"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request/trap"
)

// Site is a request together with the call of the suite that causes it.
type Site struct {
	Request string `json:"request,omitempty"` // "": the fault is at no request
	Call    string `json:"call,omitempty"`    // "": any; "none": only background work
	Times   int    `json:"times,omitempty"`   // in one run of the suite
	InCall  int    `json:"in_call,omitempty"` // so many of those belong to one call, and each may have its own error handling
	Finds   bool   `json:"finds,omitempty"`   // see [Fault]
	// IsSpare means that it is tried only if the service has masked the fault at another site, or has timed out there.
	IsSpare bool `json:"spare,omitempty"`
	// IsSample means that tests run at the same time there, and that their requests cannot be told apart.
	IsSample bool `json:"sample,omitempty"`
	// Unlike counts the variants of its call that are not tried, because of a limit. See [Pick.IsVariant].
	Unlike int `json:"unlike,omitempty"`
}

// IsInCall reports whether the site has a call.
func (s Site) IsInCall() bool { return trap.NamesCall(s.Call) }

// Attempt is one fault at one occurrence of a site, and what has become of it.
type Attempt struct {
	Site     Site             `json:"site,omitzero"`
	Nth      int              `json:"nth"`            // from 1
	Test     string           `json:"test,omitempty"` // the only one that has run
	Standing Standing         `json:"standing"`
	Evidence attempt.Evidence `json:"evidence,omitzero"`
	Tests    string           `json:"tests,omitempty"`     // what they have made of it; "": none has noticed
	TimedOut bool             `json:"timed_out,omitempty"` // the caller has given up waiting
	Seconds  float64          `json:"seconds,omitempty"`   // that it took, with its controls
}

// IsHidden reports whether the client was told of success, an effect was not done as often as usual, and no test has noticed.
func (a Attempt) IsHidden() bool {
	e := a.Evidence
	isLostOrDoubled := e.IsWrite && e.Usual > 0 && e.Done != e.Usual
	isUnnoticed := a.Standing == Survived && a.Tests == "" && e.IsMasked
	return isLostOrDoubled && isUnnoticed
}

// Pick is an occurrence of a site: the nth in a test, or in the whole suite.
type Pick struct {
	Test string `json:"test,omitempty"`
	Nth  int    `json:"nth"`
	// InSuite is about which occurrence of the whole suite that is.
	InSuite int `json:"in_suite"`
	// IsOnly means that the test makes this request at no other site.
	IsOnly bool `json:"only,omitempty"`
	// IsVariant means that its call sends or causes something else than that of the first pick. It then counts as a site of its own.
	IsVariant bool `json:"variant,omitempty"`
	// IsNew means that an earlier list did not have its test, or that this made other calls then.
	IsNew bool `json:"new,omitempty"`
}

// Pick returns where the nth attempt at a site is made.
func (f Fault) Pick(s Site, nth int) Pick {
	if at := slices.Index(f.Sites, s); 0 <= at && at < len(f.Picks) && nth <= len(f.Picks[at]) {
		return f.Picks[at][nth-1]
	}
	return Pick{Nth: nth, InSuite: nth}
}

// NthOf is the reverse of [Fault.Pick], for a pick of another list. It returns 0 if the site no longer has that.
func (f Fault) NthOf(s Site, earlier Pick) int {
	for nth := 1; nth <= s.Times; nth++ {
		if p := f.Pick(s, nth); p.Test == earlier.Test && p.Nth == earlier.Nth {
			return nth
		}
	}
	return 0
}

// WithSuite returns the same occurrence in a run of all tests.
func (p Pick) WithSuite() Pick { return Pick{Nth: p.InSuite, InSuite: p.InSuite} }
