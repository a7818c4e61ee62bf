package findings

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// FaultsNamedBy returns the faults that have hit a request with an identifier of a message, the latest first. Such a guess may fail, so
// files that cannot be read give none.
func FaultsNamedBy(message, dir string, faults []check.Fault) (named []check.Fault) {
	identifiers := request.Identifiers(message)
	if len(identifiers) == 0 || !slices.ContainsFunc(faults, func(f check.Fault) bool { return f.Request != nil }) {
		return nil
	}
	folder := &runfolder.Folder{Dir: dir}
	summary, _ := folder.RequestTotals()
	var marks []request.Mark
	for _, word := range identifiers {
		marks = append(marks, request.TokenOf([]byte(word)).Mark(summary.Key))
	}
	type place struct {
		connection int
		sent       int64
	}
	carriers := map[place]bool{}
	_ = folder.EachRequest(func(r request.Record) {
		if slices.ContainsFunc(r.Marks, func(m request.Mark) bool { return slices.Contains(marks, m) }) {
			carriers[place{r.Connection, r.Sent}] = true
		}
	})
	for _, f := range slices.Backward(faults) {
		if f.Request != nil && carriers[place{f.Request.Connection, f.Request.Sent}] {
			named = append(named, f)
		}
	}
	slices.SortStableFunc(named, byDoubtOfCause)
	return named
}

func byDoubtOfCause(a, b check.Fault) int { return doubtOfCause(a) - doubtOfCause(b) }

// doubtOfCause puts the faults first after which work was done although its caller cannot know.
func doubtOfCause(f check.Fault) int {
	if f.Request != nil && f.Request.Then.AtReply() && !f.Request.Then.Is(request.HoldReply) {
		return 0
	}
	return 1
}
