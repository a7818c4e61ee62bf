package campaign

import (
	"maps"
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// functions is what a hunt knows about the functions of the nodes. The surveys are not stored, so a hunt that continues repeats them.
type functions struct {
	coverage   campaignfolder.Coverage
	situations map[string]*situation
	tried      map[string]int // by point
	surveyed   int            // runs
	untraced   bool
	served     bool // a run has got past its start
}

// situation counts surveys, and how many of them have seen each function.
type situation struct {
	surveys int
	called  map[string]int
}

func (s *situation) share(function string) float64 {
	return float64(s.called[function]) / float64(s.surveys)
}

func newFunctions() functions {
	return functions{coverage: campaignfolder.Coverage{}, situations: map[string]*situation{}, tried: map[string]int{}}
}

// learn adds what a run has seen, if it had a survey, and returns its record.
func (f *functions) learn(seen *runfolder.Functions) *campaignfolder.Functions {
	if seen == nil {
		return nil
	}
	if f.surveyed++; seen.Untraced != "" {
		f.untraced = len(f.situations) == 0
		return &campaignfolder.Functions{Untraced: seen.Untraced}
	}
	for _, survey := range seen.Surveys {
		name := stage.Situation(survey.Step)
		if f.situations[name] == nil {
			f.situations[name] = &situation{called: map[string]int{}}
		}
		f.situations[name].surveys++
		for _, function := range survey.Called {
			f.situations[name].called[function]++
		}
	}
	return &campaignfolder.Functions{New: f.coverage.Add(seen.Reached)}
}

// surveyChance returns how often a plan has a survey. It costs time, and tells less and less. It also slows the start, so the
// system must first have started without.
func (f *functions) surveyChance() float64 {
	if f.untraced || !f.served {
		return 0
	}
	return max(0.1, 0.8/float64(1+f.surveyed))
}

// candidates rates the functions. One promises much if a node is sure to call it, and if other roles do not: then it probably belongs to
// the protocol, and relies on a role that a fault can take away.
func (f *functions) candidates() stage.Functions {
	const leastShare, ofProtocol = 0.5, 8
	all := stage.Functions{}
	for name, s := range f.situations {
		for _, function := range slices.Sorted(maps.Keys(s.called)) {
			share, elsewhere := s.share(function), 0.0
			if share < leastShare {
				continue
			}
			for otherName, other := range f.situations {
				if other != s && stage.IsRole(otherName) {
					elsewhere = max(elsewhere, other.share(function))
				}
			}
			tried := f.tried[runfolder.FunctionPoint(function).String()]
			promise := share * share * (1 + ofProtocol*max(0, share-elsewhere)) / float64(1+tried)
			all[name] = append(all[name], stage.Function{Name: function, Promise: promise})
		}
	}
	return all
}
