package listed

import (
	"fmt"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

// kindsOfTitles has the titles that stand for a whole kind of --faults.
func kindsOfTitles() map[string]string {
	return map[string]string{
		"crash":      check.FaultKill,
		"restart":    check.FaultStop,
		"power loss": check.FaultPower,

		"not done":                string(request.Lose),
		"reply lost":              string(request.LoseReply),
		"closed":                  string(request.Close),
		"closed before the reply": string(request.CloseReply),
		"reply cut short":         string(request.CutReply),
		"error":                   string(request.Refuse),
		"rate limit":              string(request.Throttle),
		"deadlock":                string(request.Abort),
		"reply held":              string(request.HoldReply),
		"late request":            string(request.Late),
		"late reply":              string(request.LateReply),
		"dead":                    string(request.LeaveDead),
		"caller crashes":          string(request.KillCaller),
		"server crashes":          string(request.KillCallee),
		"caller paused":           string(request.PauseCaller),
		"closed while idle":       string(request.CloseIdle),
		"reset while idle":        string(request.ResetIdle),
		"forgotten":               string(request.Forget),
	}
}

// broaderTitles has the titles that are only one case of another. The flag splits a title at its comma.
func broaderTitles() map[string]string {
	return map[string]string{
		"reset":                  "not done",
		"many resets":            "not done",
		"after a fault":          "not done",
		"closed inside":          "closed",
		"empty reply lost":       "reply lost",
		"empty reply held":       "reply held",
		"many deadlocks":         "deadlock",
		"late login":             "late reply",
		"caller sleeps long":     "caller paused",
		"crash at the beginning": "caller crashes",
		"crash in the middle":    "caller crashes",
		"crash at the end":       "caller crashes",
	}
}

// KindsOf translates a value of --faults that is the title of a fault, also with hyphens or a sign. Any other value stays as it is.
// The first result is the kind of that fault, and any further one is needed to make it.
func KindsOf(value string) ([]string, error) {
	name := strings.TrimSpace(value)
	sign := ""
	if strings.HasPrefix(name, "+") || strings.HasPrefix(name, "-") {
		sign, name = name[:1], name[1:]
	}
	title := strings.ReplaceAll(name, "-", " ")
	whole, more := wholeOf(title)
	kind, isTitle := kindsOfTitles()[whole]
	switch {
	case !isTitle:
		return []string{value}, nil
	case sign == "-" && whole != title:
		return nil, fmt.Errorf("%q cannot be left out alone: -%s leaves out all faults of its kind", title, strings.ReplaceAll(whole, " ", "-"))
	case more != "":
		return []string{sign + kind, sign + more}, nil
	}
	return []string{sign + kind}, nil
}

// wholeOf returns the title of the whole kind to which a title belongs, and the other kind that its fault needs, if any.
func wholeOf(title string) (whole, more string) {
	if strings.HasPrefix(title, "start without ") {
		return "crash", check.FaultPartition
	}
	title = strings.TrimSuffix(title, " at a write")
	title = strings.TrimSuffix(title, " at a read")
	if broader, isCase := broaderTitles()[title]; isCase {
		return broader, ""
	}
	return title, ""
}
