package listpage

import (
	"cmp"
	_ "embed" // the templates
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
)

//go:embed page.html
var pageHTML string

// Templates returns the definitions of the checklist's parts of a page. They call the functions line, code, capital and digits.
func Templates() string { return pageHTML }

// Page is the checklist on the page.
type Page struct {
	Counts, Share    string
	Rows, Migrations []*listRow
	Unjudged         []Finding
	Hidden           brief.List[*hiddenRow]
}

// OnPage returns the checklist for the page, or nil if there is none. The gravest rows come first, and those that were not tried last.
func (l *List) OnPage() *Page {
	if l.Checklist == nil {
		return nil
	}
	p := &Page{Counts: l.Counts(), Share: l.Share(), Unjudged: l.unjudged(), Hidden: brief.Cut(l.hiddenRows(), brief.MaxRows)}
	gravity := func(r *listRow) (most int) {
		for _, c := range r.Cells {
			most = max(most, c.Standing.Gravity())
		}
		return most
	}
	rows := l.rows()
	slices.SortStableFunc(rows, func(a, b *listRow) int { return cmp.Compare(gravity(b), gravity(a)) })
	for _, r := range rows {
		if r.Subject == listed.OfFirstStart && gravity(r) <= listed.Survived.Gravity() {
			p.Migrations = append(p.Migrations, r)
		} else {
			p.Rows = append(p.Rows, r)
		}
	}
	return p
}
