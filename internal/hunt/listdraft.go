package hunt

import (
	"slices"

	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/runfolder"
)

// draft is a list while its surveys are made. Each template of the test commands needs its own. The first template comes last, and its
// run goes on with the faults.
type draft struct {
	templates []string // that still need theirs, without the first
	traffic   *blindspot.Traffic

	items  []listed.Fault
	rare   []string
	unseen blindspot.Set
}

// newDraft leaves the further templates of a hunt to its random scenarios.
func (h *Hunt) newDraft() draft {
	d := draft{traffic: blindspot.NewTraffic(servicesOf(h.system)), unseen: blindspot.Set{}}
	if all := h.o.Drawer.Templates; h.o.OnlyList && len(all) > 1 {
		d.templates = all[1:]
		d.unseen.Add(blindspot.SharedFaults, d.templates...)
	}
	return d
}

// template returns that of the next survey: see [listed.Fault].
func (d *draft) template() string {
	if len(d.templates) == 0 {
		return ""
	}
	return d.templates[len(d.templates)-1]
}

// add takes that survey, and reports whether it was the last. A fault of several templates belongs to the first of them.
func (d *draft) add(folder *runfolder.Folder, commands runfolder.Commands, source survey.Source) (isWhole bool, err error) {
	items, rare := survey.List(source)
	isListed := func(later listed.Fault) bool {
		return slices.ContainsFunc(items, func(i listed.Fault) bool { return i.Name() == later.Name() })
	}
	rare = append(withoutRowsOf(d.items, rare), withoutRowsOf(items, d.rare)...)
	d.items = append(listed.Under(d.template(), items), slices.DeleteFunc(d.items, isListed)...)
	d.rare = slices.Compact(slices.Sorted(slices.Values(rare)))
	d.unseen = blindspot.Union(d.unseen, blindspot.OfTests(commands))
	d.unseen.Add(blindspot.ChangingCall, source.Survey.ChangingCalls()...)
	err = folder.EachRequest(d.traffic.Add)
	if len(d.templates) > 0 {
		d.templates = d.templates[:len(d.templates)-1]
		return false, err
	}
	d.unseen = blindspot.Union(d.unseen, d.traffic.Set(source.Drawer.System.Roles, source.Completed))
	return true, err
}

// withoutRowsOf drops the rare effects of one template that another has faults for.
func withoutRowsOf(items []listed.Fault, rare []string) []string {
	return slices.DeleteFunc(rare, func(name string) bool {
		return slices.ContainsFunc(items, func(i listed.Fault) bool { return i.Kind == listed.LostReply && i.Place+": "+i.Subject == name })
	})
}
