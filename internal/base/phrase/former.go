package phrase

import "regexp"

var (
	// formerPlural matches the counts in failures that the releases up to a388caaa wrote in the plural, also for 1.
	formerPlural = regexp.MustCompile(`(\b1|#) (attempt|final read|further run|leader|link|more committed entry|` +
		`(other )?operation|packet|replica|request|time|transfer)\b`)
	triggerOnOneLink = regexp.MustCompile(`(a message on) ([1#] link)\b`)
)

// AsFormerly returns a failure as the releases up to a388caaa worded it.
func AsFormerly(failure string) string {
	return WithFormerPlurals(withoutCauses(failure))
}

// WithFormerPlurals returns a failure as earlier releases worded it, with "1 links" for "1 link". Users' patterns may still say so.
// It also takes a result of [WithoutValues].
func WithFormerPlurals(failure string) string {
	failure = triggerOnOneLink.ReplaceAllString(failure, "$1 one of $2")
	return formerPlural.ReplaceAllStringFunc(failure, plural)
}
