package phrase

import "strings"

// Why the failure of a test is a wrong result.
const (
	WithoutError = "the test had got no error"
	NeedsTheWork = "it does not come if the request is lost before any work is done"
)

const wrongResult = " (a wrong result: "

// WrongResult adds the reason to what a test has said.
func WrongResult(said, why string) string { return said + wrongResult + why + ")" }

// asFormerWrongResult returns the words of release 0.8.
func asFormerWrongResult(failure string) string {
	const former = " (suite-during-faults, "
	return strings.NewReplacer(
		wrongResult+WithoutError, former+"although no error stopped it",
		wrongResult+NeedsTheWork, former+"but not if the request is lost before any work is done",
		wrongResult, former,
	).Replace(failure)
}
