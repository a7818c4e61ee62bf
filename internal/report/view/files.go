package view

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// maxChangedFiles limits Run.Files.
const maxChangedFiles = 500

// ChangedFile is what a power loss did to one file.
type ChangedFile struct {
	At time.Duration
	check.FileChange
}

// ChangedFiles returns what the power losses of a run did. The files of the failure's node come first, and of these the likeliest to
// explain it: those changed while it was still hidden, then the latest before it began, then those after it came to light.
func ChangedFiles(r runfolder.Result, failure check.Finding) (all []ChangedFile) {
	for _, f := range r.Faults {
		for _, change := range f.Files {
			all = append(all, ChangedFile{time.Duration(f.From - r.Start), change})
		}
	}
	began := time.Duration(cmp.Or(failure.When, r.End) - r.Start)
	rank := func(f ChangedFile) (n int) {
		if f.At <= began {
			n = 1
		} else if f.At > time.Duration(failure.Seen-r.Start) {
			n = 2
		}
		if f.Node != failure.Node {
			n += 3
		}
		return n
	}
	if failure.Verdict == check.Fail {
		slices.SortStableFunc(all, func(a, b ChangedFile) int {
			return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(distance(a.At, began), distance(b.At, began)))
		})
	}
	return all
}

func (r *reader) files(failed *Check) {
	r.run.Files = ChangedFiles(r.result, cmp.Or(failed, &Check{}).finding)
	if more := len(r.run.Files) - maxChangedFiles; more > 0 {
		r.run.Files = r.run.Files[:maxChangedFiles]
		r.run.missing("%s of files by power losses %s in result.json.", plural.Count(more, "more change"), plural.Agree(more, "is", "are"))
	}
}
