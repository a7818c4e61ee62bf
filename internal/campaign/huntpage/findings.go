package huntpage

import (
	"slices"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
)

// finding is one bug or one warning of a checklist: the fault that stands for it, and the other faults that show the same.
type finding struct {
	listCell
	Others []otherFault
}

// otherFault is a fault below a finding.
type otherFault struct {
	listCell
	Message string // "": it adds nothing to the finding's
}

// findingOf returns the finding of a failure that a fault of the list has shown, and nil for another failure.
func (h *Hunt) findingOf(g huntfolder.Group) *finding {
	if h.Checklist == nil {
		return nil
	}
	e, found := h.ownerOf(g.Cause)
	if !found || e.Standing != listed.Failed {
		return nil
	}
	return new(h.withOthers(e))
}

// ownerOf returns the entry that stands for all with a cause. That is the one which was confirmed on a new system, or else the first that
// has failed, or else the first known one.
func (h *Hunt) ownerOf(cause string) (owner listed.Result, found bool) {
	if cause == "" {
		return owner, false
	}
	confirmed := ""
	for _, g := range slices.Concat(h.Failures, h.Instrumented) {
		if g.Cause == cause && g.Failure != nil {
			confirmed = g.Failure.Item
		}
	}
	for _, e := range h.Checklist.Entries {
		switch {
		case e.Cause != cause:
		case e.Standing == listed.Failed && e.Name() == confirmed:
			return e, true
		case e.Standing.Gravity() > owner.Standing.Gravity():
			owner = e
		}
	}
	return owner, owner.Standing == listed.Failed || owner.Standing == listed.Known
}

// withOthers returns the finding of an entry that owns its cause.
func (h *Hunt) withOthers(owner listed.Result) finding {
	f := finding{listCell: h.cellOf(owner)}
	for _, s := range []listed.Standing{listed.Failed, listed.Known, listed.Warned, listed.LeftOut} {
		for _, e := range h.Checklist.Entries {
			if e.Standing != s || e.Cause != owner.Cause || e.Name() == owner.Name() {
				continue
			}
			other := otherFault{listCell: h.cellOf(e)}
			if s != listed.LeftOut && other.Text != f.Text {
				other.Message = other.Text
			}
			f.Others = append(f.Others, other)
		}
	}
	return f
}

// findings returns one finding for each cause of the failed faults, or of the known ones.
func (h *Hunt) findings(s listed.Standing) (all []finding) {
	for _, c := range h.cellsWith(s) {
		owner, found := h.ownerOf(c.Cause)
		switch {
		case !found:
			all = append(all, finding{listCell: c})
		case owner.Name() == c.Name():
			all = append(all, h.withOthers(owner))
		}
	}
	return all
}

// listWarnings groups the faults whose warnings differ only in values. It leaves out those that stand below a finding.
func (h *Hunt) listWarnings() (all []finding) {
	if h.Checklist == nil {
		return nil
	}
	for _, c := range h.cellsWith(listed.Warned) {
		if _, found := h.ownerOf(c.Cause); found {
			continue
		}
		at := slices.IndexFunc(all, func(f finding) bool { return huntfolder.SameWords(f.Text, c.Text) })
		switch {
		case at < 0:
			all = append(all, finding{listCell: c})
		case all[at].Again == "" && c.Again != "": // the paragraph's command must repeat the fault in its first line
			all[at].Others = append(all[at].Others, otherFault{listCell: all[at].listCell})
			all[at].listCell = c
		default:
			all[at].Others = append(all[at].Others, otherFault{listCell: c})
		}
	}
	return all
}

// listUnjudged returns each fault that has no verdict, on its own.
func (h *Hunt) listUnjudged() (all []finding) {
	for _, c := range h.cellsWith(listed.Unjudged) {
		all = append(all, finding{listCell: c})
	}
	return all
}
