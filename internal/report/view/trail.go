package view

import (
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

// The limits of a Trail.
const (
	maxIdentifiers   = 3
	maxTrailRequests = 60 // besides those that a fault has hit
	maxTrailAlike    = 4  // of one kind and outcome
	maxTrailLines    = 10 // of each log
)

// Trail is what carries an identifier from the message of the failed check.
type Trail struct {
	Identifier string
	Requests   []Request // by time
	Lines      []Line    // likewise
	More       int       // requests and lines that are left out

	mark request.Mark
}

// noIdentifier matches quantities, dates and technical terms.
var noIdentifier = regexp.MustCompile(`(?i)^(?:-?\d+[a-z]{1,3}|\d{4}-\d\d-\d\d(?:T\d\d)?|[a-z]+\d|(?:utf-?|sha|base|u?int|float|x86_)\d+)$`)

// trails returns an empty trail for the first identifiers in what a command or a node has said.
func (r *Run) trails(failed *Check, key string) (all []Trail) {
	if failed == nil || failed.finding.Kind != check.KindCommand && key == "" {
		return nil
	}
	known := r.nodeIDs()
	for _, id := range request.Identifiers(failed.finding.Said) {
		if len(all) < maxIdentifiers && !slices.Contains(known, id) && !noIdentifier.MatchString(id) {
			all, known = append(all, Trail{Identifier: id, mark: request.TokenOf([]byte(id)).Mark(key)}), append(known, id)
		}
	}
	return all
}

func (t *Trail) add(one Request) {
	alike := 0
	for _, other := range t.Requests {
		if other.likeness() == one.likeness() {
			alike++
		}
	}
	if one.Fault != nil || alike < maxTrailAlike && len(t.Requests) < maxTrailRequests {
		t.Requests = append(t.Requests, one)
		slices.SortStableFunc(t.Requests, bySent)
	} else {
		t.More++
	}
}

// isIn does not take job-171 for job-17.
func (t *Trail) isIn(line string) bool {
	return strings.Contains(line, t.Identifier) && slices.ContainsFunc(request.Identifiers(line), func(word string) bool {
		return request.TokenOf([]byte(word)) == request.TokenOf([]byte(t.Identifier))
	})
}

// followTrails searches a whole log, also the part that Run.Logs leaves out.
func (r *reader) followTrails(from string, log io.ReadSeeker, grown growth) error {
	trails := r.run.Requests.Trails
	if _, err := log.Seek(0, io.SeekStart); err != nil || len(trails) == 0 || from == "harness" {
		return err
	}
	found := make([][]rawLine, len(trails))
	err := eachLine(log, func(l rawLine) {
		for i := range trails {
			if has := trails[i].isIn(l.text); has && len(found[i]) < maxTrailLines {
				found[i] = append(found[i], l)
			} else if has {
				trails[i].More++
			}
		}
	})
	for i := range trails {
		trails[i].Lines = append(trails[i].Lines, r.date(from, found[i], grown)...)
		slices.SortStableFunc(trails[i].Lines, func(a, b Line) int { return cmp.Compare(a.At, b.At) })
	}
	return err
}
