package campaignfolder

import "whitewater/internal/check"

// InDoubt returns the findings that mark the result of a hunt as in doubt.
func InDoubt(excuse, summary string) []check.Finding {
	return []check.Finding{{Check: "hunt", Verdict: check.Unknown, Excuse: excuse, Summary: summary}}
}
