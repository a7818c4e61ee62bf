package listpage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/plan/selector"
	"whitewater/internal/report/brief"
)

// maxAttempts limits the table behind one mark.
const maxAttempts = 24

// evidenceRow is one attempt as it is shown. A field is empty if its fact is not known.
type evidenceRow struct {
	Look                               look
	Request, Call, Answer, Done, Tests string
	Nth                                int
}

func evidenceOf(a listed.Attempt) evidenceRow {
	row := evidenceRow{Look: lookOf(a.Standing), Request: a.Site.Request, Call: callOf(a), Nth: a.Nth, Tests: a.Tests}
	if a.Standing == listed.NotApplicable {
		row.Tests = "the fault missed"
		return row
	}
	row.Answer = a.Evidence.Answer
	if again := a.Evidence.AnswerToRepeat; again != "" {
		row.Answer += ", and " + again + " when it was sent again"
	}
	row.Done = howOften(a.Evidence)
	unnoticed := "none noticed"
	if a.Test != "" {
		unnoticed = a.Test + " did not notice"
	}
	if a.Standing != listed.Unjudged {
		row.Tests = cmp.Or(a.Tests, unnoticed)
	}
	return row
}

// callOf names the work that an attempt has hit, or has missed. It returns "" for a fault at no request.
func callOf(a listed.Attempt) string {
	hasMissed := a.Standing == listed.NotApplicable
	switch {
	case a.Evidence.Call != "":
		return "`" + a.Evidence.Call + "`"
	case a.Site.Request == "", a.Evidence.IsSeries, hasMissed && a.Site.Call == "":
		return ""
	case hasMissed && a.Site.IsInCall():
		return "`" + a.Site.Call + "`"
	case a.Site.IsSample:
		return "one of several parallel calls"
	}
	return "background work"
}

// howOften says how often a request was done, as in "twice (usually once)". It returns "" if that was not counted.
func howOften(e attempt.Evidence) string {
	switch e.Usual {
	case 0:
		return ""
	case e.Done:
		return times(e.Done)
	}
	return fmt.Sprintf("%s (usually %s)", times(e.Done), times(e.Usual))
}

func times(n int) string {
	return cmp.Or(map[int]string{0: "never", 1: "once", 2: "twice"}[n], brief.Count(n, "time"))
}

// Evidence returns the attempts of a fault, the gravest first.
func (c listCell) Evidence() brief.List[evidenceRow] {
	attempts := slices.Clone(c.Attempts)
	slices.SortStableFunc(attempts, func(a, b listed.Attempt) int { return cmp.Compare(b.Standing.Gravity(), a.Standing.Gravity()) })
	var rows []evidenceRow
	for _, a := range attempts {
		rows = append(rows, evidenceOf(a))
	}
	return brief.Cut(rows, maxAttempts)
}

// Facts returns the evidence of the attempt that has decided the fault's mark, in one line. It returns "" if there is none.
func (c listCell) Facts() string {
	at := slices.IndexFunc(c.Attempts, func(a listed.Attempt) bool { return a.Standing == c.Standing })
	if at < 0 {
		return ""
	}
	row := evidenceOf(c.Attempts[at])
	return factsLine(row.Call, row.Answer, c.whatWasDone(c.Attempts[at]), row.Done)
}

// factsLine leaves out what is not known.
func factsLine(call, answer, counted, howOften string) string {
	var parts []string
	for _, fact := range [][2]string{{"call", call}, {"answer", answer}, {counted, howOften}} {
		if fact[1] != "" {
			parts = append(parts, fact[0]+": "+fact[1])
		}
	}
	return brief.Line(strings.Join(parts, "; "))
}

// whatWasDone names what an attempt has counted. Only the service knows whether a call that it has served has written anything.
func (c listCell) whatWasDone(a listed.Attempt) string {
	switch {
	case c.Aim.From == selector.Clients:
		return "call served"
	case a.Evidence.IsWrite:
		return "write done"
	}
	return "read answered"
}

// Label is the fault's name in its row, as in "reply lost (8 of 40)" or "closed on 3 Jan".
func (c listCell) Label() string { return brief.Line(c.Title) + c.Look.day() + c.share() }

// share counts the attempts if a limit or the time has cut them short; "" otherwise. A finding needs no further ones.
func (c listCell) share() string {
	lacking := c.Skipped
	if c.IsUnfinished() {
		lacking += len(c.Left)
	}
	if lacking == 0 || len(c.Attempts) == 0 {
		return ""
	}
	return fmt.Sprintf(" (%d of %d)", len(c.Attempts), len(c.Attempts)+lacking)
}

// notesOfLimits explains a label that counts attempts, if there is one.
func (l *List) notesOfLimits() (notes []string) {
	if at := slices.IndexFunc(l.Checklist.Entries, func(e listed.Result) bool { return listCell{Result: e}.share() != "" }); at >= 0 {
		label := listCell{Result: l.Checklist.Entries[at]}.Label()
		notes = append(notes, fmt.Sprintf("%q means that the fault was tried at only so many of the request's occurrences", label))
	}
	return notes
}

// appendNew appends a text, unless the list has it already.
func appendNew(all []string, text string) []string {
	if slices.Contains(all, text) {
		return all
	}
	return append(all, text)
}
