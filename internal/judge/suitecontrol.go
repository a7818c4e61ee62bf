package judge

import (
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// halfDoneIn returns the requests at which faults have left work half done during a try.
func (u *userSuite) halfDoneIn(x runfolder.Execution) (hits []request.Aim) {
	for _, f := range u.course.Faults {
		if f.Request == nil || !actsBetween(f, x.From, x.To) {
			continue
		}
		if _, isHalfDone := f.Request.Then.Clean(); isHalfDone && !slices.Contains(hits, f.Request.Aim) {
			hits = append(hits, f.Request.Aim)
		}
	}
	return hits
}

func (u *userSuite) controlOf(s FailedTest) suite.Control {
	if u.record == nil {
		return ""
	}
	return u.record.Controls[s.Key()]
}

// lacksControl reports whether a control is possible, and could change what a sighting means.
func (s FailedTest) lacksControl() bool {
	isOpen := s.meaning == suite.Wrong || s.meaning == suite.Stopped
	return isOpen && s.try.Legible && len(s.Hits) > 0 && s.control == ""
}

// whyWrong ends the headline of a wrong result.
func (s FailedTest) whyWrong() string {
	if s.control == suite.Mishandled {
		return phrase.NeedsTheWork
	}
	return phrase.WithoutError
}

// ByControl returns what a control run shows about each of some sightings.
func ByControl(sightings []FailedTest, control *runfolder.Folder) (answers []suite.Control, err error) {
	j, err := open(control)
	if err != nil {
		return nil, err
	}
	study := j.suite.study()
	for _, s := range sightings {
		answers = append(answers, study.Compare(s.try, s.Failure, j.suite.triesAt(s.Hits)))
	}
	return answers, nil
}

// triesAt returns the tries of the load that have ended by themselves, and during which a fault has hit one of some requests.
func (u *userSuite) triesAt(hits []request.Aim) (tries []suite.Try) {
	for _, x := range u.commands.suiteTries() {
		hasHit := func(f check.Fault) bool {
			isSameRequest := func(a request.Aim) bool {
				return a.From == f.Request.From && a.To == f.Request.To && a.Name == f.Request.Name
			}
			return f.Request != nil && f.From <= x.To && max(f.From, f.To) >= x.From && slices.ContainsFunc(hits, isSameRequest)
		}
		hasEnded := hasSucceeded(x) || x.Seen.HasFailed()
		if x.Kind.Drives() && hasEnded && slices.ContainsFunc(u.course.Faults, hasHit) {
			tries = append(tries, x.Seen)
		}
	}
	return tries
}
