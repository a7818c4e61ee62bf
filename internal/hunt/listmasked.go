package hunt

import (
	"slices"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
)

// spreadMasked has the items tried again, in several tests, whose faults the system has hidden from the suite. It has then repeated
// the request or dropped it, and the test that was hit may not have checked that.
func (p *passedRound) spreadMasked() {
	board := p.hunt.list.board
	items := slices.DeleteFunc(slices.Clone(p.open), func(i checklist.Item) bool { return !i.MayShowInAnotherTest() })
	if len(items) == 0 {
		return
	}
	commands, _ := (&runfolder.Folder{Dir: p.ran.Spec.Dir}).Commands() // the judge has read them
	items = within(items, p.itemsOf(judge.Masked(p.ran.Result.Faults, commands)))
	board.Reopen(items...)
	board.Spread(items...)
	p.open = without(p.open, items)
}
