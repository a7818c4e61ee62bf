package listpage

import (
	"slices"
	"strings"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
)

// look is how a standing is shown.
type look struct {
	Mark, Word, Class string
	at                time.Time // of the earlier list that it comes from; zero: it is of this one
}

func lookOf(s listed.Standing) look {
	switch s {
	case listed.Survived:
		return look{Mark: "✓", Word: "survived", Class: "pass"}
	case listed.Warned:
		return look{Mark: "!", Word: "with a warning", Class: "unknown"}
	case listed.Unjudged:
		return look{Mark: "?", Word: "unjudged", Class: "unknown"}
	case listed.LeftOut:
		return look{Mark: "↷", Word: "left out", Class: "none"}
	case listed.Known:
		return look{Mark: "✗", Word: "known", Class: "none"}
	case listed.Failed:
		return look{Mark: "✗", Word: "failed", Class: "fail"}
	case listed.NotApplicable:
		return look{Mark: "–", Word: "not applicable", Class: "none"}
	}
	return look{Mark: "○", Word: "not yet tried", Class: "none"}
}

func partlyTried() look { return look{Mark: "◐", Word: "partly tried", Class: "none"} }

// earlier returns the look for the same result in an earlier list.
func (l look) earlier(at time.Time) look {
	return look{Mark: "(" + l.Mark + ")", Word: l.Word + " earlier", Class: "none", at: at}
}

// lookAt returns the look of a fault. A fault without a result of its own may have the mark of an earlier list.
func lookAt(e listed.Result) look {
	standing, at := e.Earlier()
	switch {
	case e.Standing != listed.Untried:
		return lookOf(e.Standing)
	case !at.IsZero():
		return lookOf(standing).earlier(at)
	case len(e.Attempts) > 0:
		return partlyTried()
	case slices.ContainsFunc(e.Pasts, hasSurvivedSome) && !slices.ContainsFunc(e.Pasts, listed.Past.IsFinding):
		return partlyTried().earlier(time.Time{})
	}
	return lookOf(listed.Untried)
}

func hasSurvivedSome(p listed.Past) bool {
	return !p.IsChanged && (p.IsBegun || p.Standing == listed.Survived)
}

// day returns the date that follows an old mark in a row; "" for any other.
func (l look) day() string { return l.date(" on 2 Jan") }

// Sentence is Word with the whole date of an old mark.
func (l look) Sentence() string { return l.Word + l.date(", on 2 January 2006 at 15:04 MST") }

func (l look) date(layout string) string {
	if l.at.IsZero() {
		return ""
	}
	return l.at.Local().Format(layout)
}

// Counts says what has become of the faults, as in "69 survived, 1 failed, 1 with a warning".
func (l *List) Counts() string {
	counts := map[string]int{}
	for _, e := range l.Checklist.Entries {
		counts[lookAt(e).Word]++
	}
	var looks []look
	for _, s := range []listed.Standing{listed.Survived, listed.Failed, listed.Known, listed.Warned, listed.Unjudged, listed.LeftOut} {
		looks = append(looks, lookOf(s))
	}
	looks = append(looks, partlyTried())
	for _, shown := range append(slices.Clone(looks), lookOf(listed.NotApplicable)) {
		looks = append(looks, shown.earlier(time.Time{}))
	}
	var parts []string
	for n, shown := range append(looks, lookOf(listed.Untried)) {
		if n == 0 || counts[shown.Word] > 0 {
			parts = append(parts, brief.Digits(counts[shown.Word])+" "+shown.Word)
		}
	}
	return strings.Join(parts, ", ")
}
