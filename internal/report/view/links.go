package view

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const (
	maxLinks = 40
	maxBars  = 1000 // of a link, for each outcome; requests that are nearer to each other share a bar
)

// Link is the requests of one service to another. In a system without services, each node counts as one.
type Link struct {
	From   string      `json:"from"`
	To     string      `json:"to"`
	Count  int         `json:"count"`
	Failed int         `json:"failed"` // with an error, or without a reply
	Dead   bool        `json:"dead"`   // at the end, the caller waited on a dead connection
	Bars   []Execution `json:"bars"`   // when requests succeeded, failed, or hung on a dead connection

	last map[runfolder.Outcome]int // of the bars
}

// links sets Run.Links, and returns them by their two nodes.
func (r *reader) links(totals []request.Total) map[[2]string]*Link {
	service, byNodes := map[string]string{}, map[[2]string]*Link{}
	if sys, err := r.folder.System(); err == nil && sys.Has(system.Services) {
		for _, role := range sys.Roles {
			for _, node := range role.NodeNames() {
				service[node] = role.Name
			}
		}
	}
	var all []*Link
	for _, t := range totals {
		from, to := cmp.Or(service[t.From], t.From), cmp.Or(service[t.To], t.To)
		i := slices.IndexFunc(all, func(l *Link) bool { return l.From == from && l.To == to })
		if i < 0 {
			i, all = len(all), append(all, &Link{From: from, To: to, Bars: []Execution{}, last: map[runfolder.Outcome]int{}})
		}
		l, k := all[i], kindOf(t)
		for _, n := range t.Outcomes {
			l.Count += n
		}
		l.Failed, l.Dead = l.Failed+k.Errors+k.Unanswered, l.Dead || !t.IsTurn() && t.Outcomes[request.Dead] > 0
		byNodes[[2]string{t.From, t.To}] = l
	}
	if len(all) > maxLinks {
		slices.SortStableFunc(all, func(a, b *Link) int { return b.Failed - a.Failed })
		r.run.missing("Of %d links between services, the map and the timeline show %d.", len(all), maxLinks)
	}
	r.run.Links = all[:min(len(all), maxLinks)]
	return byNodes
}

// add draws a request of a run that took so long.
func (l *Link) add(one Request, took time.Duration) {
	outcome := runfolder.Succeeded
	switch {
	case one.dead:
		outcome = runfolder.Hung
	case one.Failed:
		outcome = runfolder.Failed
	case !one.Answered:
		return
	}
	if i, known := l.last[outcome]; known && one.Sent <= l.Bars[i].To+took/maxBars {
		l.Bars[i].From, l.Bars[i].To = min(l.Bars[i].From, one.Sent), max(l.Bars[i].To, one.Ended)
	} else {
		l.last[outcome], l.Bars = len(l.Bars), append(l.Bars, Execution{one.Sent, one.Ended, string(outcome)})
	}
}
