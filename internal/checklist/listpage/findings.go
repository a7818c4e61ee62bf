package listpage

import (
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

// Finding is one bug or one warning of a checklist: the fault that stands for it, and the other faults that show the same.
type Finding struct {
	listCell
	Others []otherFault
}

// otherFault is a fault below a finding.
type otherFault struct {
	listCell
	Message string // "": it adds nothing to the finding's
}

// FindingOf returns the finding of a failure that a fault of the list has shown, and nil for another failure.
func (l *List) FindingOf(g campaignfolder.Group) *Finding {
	if l.Checklist == nil {
		return nil
	}
	e, found := l.ownerOf(g.Cause)
	if !found || e.Standing != listed.Failed {
		return nil
	}
	return new(l.withOthers(e))
}

// ownerOf returns the entry that stands for all with a cause. That is the one which was confirmed on a new system, or else the first that
// has failed, or else the first known one.
func (l *List) ownerOf(cause string) (owner listed.Result, found bool) {
	if cause == "" {
		return owner, false
	}
	confirmed := ""
	for _, g := range slices.Concat(l.Failures, l.Instrumented) {
		if g.Cause == cause && g.Failure != nil {
			confirmed = g.Failure.Item
		}
	}
	for _, e := range l.Checklist.Entries {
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
func (l *List) withOthers(owner listed.Result) Finding {
	f := Finding{listCell: l.cellOf(owner)}
	for _, s := range []listed.Standing{listed.Failed, listed.Known, listed.Warned, listed.LeftOut} {
		for _, e := range l.Checklist.Entries {
			if e.Standing != s || e.Cause != owner.Cause || e.Name() == owner.Name() {
				continue
			}
			other := otherFault{listCell: l.cellOf(e)}
			if s != listed.LeftOut && other.Text != f.Text {
				other.Message = other.Text
			}
			f.Others = append(f.Others, other)
		}
	}
	return f
}

// findings returns one finding for each cause of the failed faults, or of the known ones.
func (l *List) findings(s listed.Standing) (all []Finding) {
	for _, c := range l.cellsWith(s) {
		owner, found := l.ownerOf(c.Cause)
		switch {
		case !found:
			all = append(all, Finding{listCell: c})
		case owner.Name() == c.Name():
			all = append(all, l.withOthers(owner))
		}
	}
	return all
}

// Warned groups the faults whose warnings differ only in values. It leaves out those that stand below a finding.
func (l *List) Warned() (all []Finding) {
	if l.Checklist == nil {
		return nil
	}
	for _, c := range l.cellsWith(listed.Warned) {
		if _, found := l.ownerOf(c.Cause); found {
			continue
		}
		at := slices.IndexFunc(all, func(f Finding) bool { return campaignfolder.SameWords(f.Text, c.Text) })
		switch {
		case at < 0:
			all = append(all, Finding{listCell: c})
		case all[at].Again == "" && c.Again != "": // the paragraph's command must repeat the fault in its first line
			all[at].Others = append(all[at].Others, otherFault{listCell: all[at].listCell})
			all[at].listCell = c
		default:
			all[at].Others = append(all[at].Others, otherFault{listCell: c})
		}
	}
	return all
}

// unjudged returns each fault that has no verdict, on its own.
func (l *List) unjudged() (all []Finding) {
	for _, c := range l.cellsWith(listed.Unjudged) {
		all = append(all, Finding{listCell: c})
	}
	return all
}
