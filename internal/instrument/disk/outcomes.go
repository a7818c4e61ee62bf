//go:build linux && (amd64 || arm64)

package disk

import (
	"math/rand/v2"
	"slices"
)

// keepSome puts on the disk what survives a power loss with this outcome. At least one change is lost. If the changes do not allow the
// outcome, it takes the nearest one, and returns that.
func (u *unsynced) keepSome(outcome Outcome, random *rand.Rand) Outcome {
	writes := slices.DeleteFunc(slices.Clone(u.writes), func(c *change) bool { return len(c.unstored()) == 0 })
	all := slices.Concat(writes, u.journal)
	switch {
	case len(all) == 0:
		return ""
	case outcome == KeepNothing:
		return outcome
	case outcome == KeepZeros && len(writes) > 0:
		u.commit(u.number)
		for _, c := range writes {
			c.file.grow(c.end, c.number)
		}
		return outcome
	case outcome == KeepTorn && u.tear(writes, random), outcome == KeepReordered && u.reorder(writes, random):
		return outcome
	}
	first := all[random.IntN(len(all))].number // that is lost
	if u.writeBack(first - 1); slices.ContainsFunc(all, func(c *change) bool { return c.number < first }) {
		return KeepPrefix
	}
	return KeepNothing
}

// unstored returns the offsets of the pages in which a write is not on the disk.
func (c *change) unstored() []int64 {
	return slices.DeleteFunc(inSpan(c.file.pages, c.span), func(at int64) bool {
		p := c.file.pages[at]
		return p.failed || p.edits[0].number > c.number
	})
}

// tear cuts a write at the border of a sector. It returns false if no write crosses one.
func (u *unsynced) tear(writes []*change, random *rand.Rand) bool {
	borders := func(c *change) int64 { return (c.end-1)/sectorSize - c.start/sectorSize }
	writes = slices.DeleteFunc(slices.Clone(writes), func(c *change) bool { return borders(c) == 0 })
	if len(writes) == 0 {
		return false
	}
	c := writes[random.IntN(len(writes))]
	cut := (c.start/sectorSize + 1 + random.Int64N(borders(c))) * sectorSize
	u.writeBack(c.number - 1)
	at := cut &^ (pageSize - 1)
	u.storePages(c.file, span{c.start, at}, c.number)
	if p := c.file.pages[at]; p != nil && p.edits[0].number == c.number {
		e := &p.edits[0]
		if e.old != nil {
			e.old = e.old[cut-e.start:]
		}
		e.start = cut
	}
	c.file.grow(cut, c.number)
	return true
}

// reorder keeps everything but the pages of one write, which stay as they were before it. It returns false if no later write goes to
// another page. It prefers a write near the end, because that is where a program's last steps depend on each other.
func (u *unsynced) reorder(writes []*change, random *rand.Rand) bool {
	const most = 8
	var candidates []*change
	for i := len(writes) - 2; i >= 0 && len(candidates) < most; i-- {
		if c, last := writes[i], writes[len(writes)-1]; c.file != last.file || last.within(c.pages()) != last.span {
			candidates = append(candidates, c)
		}
	}
	if len(candidates) == 0 {
		return false
	}
	lost := candidates[random.IntN(len(candidates))]
	u.writeBack(lost.number - 1)
	u.commit(u.number)
	for _, c := range writes {
		for _, at := range c.unstored() {
			if c.file != lost.file || at < lost.pages().start || at >= lost.end {
				u.storePage(c.file, at, c.number)
				c.file.grow(min(c.end, at+pageSize), c.number)
			}
		}
	}
	return true
}
