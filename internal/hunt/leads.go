package hunt

import (
	"slices"
	"strings"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/network/request"
	"whitewater/internal/trial"
)

// lead is a guess at the faults behind a symptom.
type lead struct {
	words   string
	likely  []checklist.Item
	reserve []checklist.Item // they count as survived, unless the likely ones do not show the symptom
}

// followLeads makes suspects of the items that have got their tick too early. With "all", the search is over.
func (l *listing) followLeads(all bool) {
	isOpen := func(i checklist.Item) bool { return l.board.Outcome(i).Standing == checklist.Untried }
	l.leads = slices.DeleteFunc(l.leads, func(d lead) bool {
		if l.isBorneOut(d) {
			return true
		}
		if !all && slices.ContainsFunc(d.likely, isOpen) {
			return false
		}
		l.reopen(d.reserve)
		reopened := slices.DeleteFunc(slices.Clone(d.reserve), func(i checklist.Item) bool { return !isOpen(i) }) // now, or to be spread
		for _, s := range l.suspicions {
			if len(within(d.likely, s.items)) > 0 {
				s.items = union(s.items, reopened)
			}
		}
		return true
	})
	l.untraced = slices.DeleteFunc(l.untraced, func(d lead) bool {
		isWrong := l.hasFound(d.words)
		if isWrong {
			l.reopen(d.likely)
		}
		return isWrong
	})
}

// isBorneOut reports whether a likely item has the symptom of a lead, or keeps the list from passing anyway.
func (l *listing) isBorneOut(d lead) bool {
	return slices.ContainsFunc(d.likely, func(i checklist.Item) bool {
		o := l.board.Outcome(i)
		return o.Standing == checklist.Failed || o.Standing == checklist.LeftOut || o.InDoubt || hasWords(o.Text, d.words)
	})
}

// reopen makes suspects of those items that count as survived, and returns them. That happens only a few times to each, so the list ends.
func (l *listing) reopen(items []checklist.Item) []checklist.Item {
	const mostTimes = 3
	items = slices.DeleteFunc(slices.Clone(items), func(i checklist.Item) bool {
		return l.board.Outcome(i).Standing != checklist.Survived || l.reopened[i.Name()] == mostTimes
	})
	for _, i := range items {
		l.reopened[i.Name()]++
	}
	l.board.Reopen(items...)
	l.board.Suspect(items, nil)
	l.board.Spread(items...)
	return items
}

// certainEntries returns those of the board, without the ticks that a lead may yet take back.
func (l *listing) certainEntries() []checklist.Entry {
	all := l.board.Entries()
	for n, e := range all {
		if e.Standing == checklist.Survived && slices.ContainsFunc(l.leads, func(d lead) bool { return has(d.reserve, e.Item) }) {
			all[n].Outcome = checklist.Outcome{}
			all[n].IsSpread = true
		}
	}
	return all
}

// itemsAt returns those that consist of one fault.
func (l *listing) itemsAt(a request.Aim) (all []checklist.Item) {
	for _, e := range l.board.Entries() {
		if e.After == nil && e.Aim == a {
			all = append(all, e.Item)
		}
	}
	return all
}

func (l *listing) hasFound(words string) bool {
	return slices.ContainsFunc(l.findings, func(f finding) bool { return f.says(words) })
}

func (f finding) says(words string) bool {
	return slices.ContainsFunc(f.symptoms, func(s trial.Symptom) bool { return hasWords(s.Summary, words) })
}

// hasWords allows for a text that was cut short.
func hasWords(text, words string) bool {
	const most = maxSummary / 2
	if len(words) > most {
		words = words[:max(most/2, strings.LastIndexByte(words[:most], ' '))]
	}
	return huntfolder.HasWords(text, words)
}
