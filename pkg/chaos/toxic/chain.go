package toxic

import (
	"slices"
	"time"
)

// stage applies one toxic to one direction of one connection.
type stage interface {
	// set changes the attributes, also for chunks that the stage already holds.
	set(now time.Time, a Attributes)
	// push adds the next chunk, and owns its data from then on.
	push(now time.Time, c Chunk)
	// pop returns the next chunk that can go on. If there is none, due is when to call again; zero: after the next push or set.
	pop(now time.Time) (c Chunk, ok bool, due time.Time)
	// drain removes and returns all chunks when the toxic is removed.
	drain() []Chunk
	// held returns the number of bytes, and count returns the number of chunks.
	held() int
	count() int
}

// Chain applies the toxics of one direction of one connection, in order. The zero value has none.
type Chain struct {
	slots   []slot
	out     []Chunk // chunks that have passed all stages
	verdict End     // EndClose or EndReset once a stage ends the connection; Pop returns it ahead of any waiting chunk
	lost    []uint32
}

// TakeLost returns the Chunk.Call of each request that stages have dropped since the last call.
func (c *Chain) TakeLost() []uint32 {
	all := c.lost
	c.lost = nil
	return all
}

// slot pairs a toxic with its stage in a Chain. The stage is nil if the toxic does not affect the connection.
type slot struct {
	toxic *Toxic
	stage stage
}

// Active reports whether the chain has any effect on new chunks.
func (c *Chain) Active() bool {
	return len(c.out) > 0 || slices.ContainsFunc(c.slots, func(s slot) bool { return s.stage != nil })
}

// Held returns the number of bytes in the chain.
func (c *Chain) Held() int {
	n := 0
	for _, s := range c.slots {
		if s.stage != nil {
			n += s.stage.held()
		}
	}
	for _, o := range c.out {
		n += len(o.Data)
	}
	return n
}

// Count returns the number of chunks in the chain.
func (c *Chain) Count() int {
	n := len(c.out)
	for _, s := range c.slots {
		if s.stage != nil {
			n += s.stage.count()
		}
	}
	return n
}

// Sync replaces the chain's list of toxics. A toxic that is still in the list keeps its chunks. A removed toxic passes its chunks on at
// once. Sync returns the toxics that are new and affect the connection.
func (c *Chain) Sync(now time.Time, toxics []*Toxic, at Site) (started []*Toxic) {
	for i := len(c.slots) - 1; i >= 0; i-- { // from the end, so that the order of chunks is kept
		old := c.slots[i]
		j := slices.IndexFunc(toxics, func(t *Toxic) bool { return t.ID == old.toxic.ID })
		if j >= 0 && toxics[j].Spares(at) == (old.stage == nil) {
			continue
		}
		if old.stage != nil {
			c.pass(now, i+1, old.stage.drain())
		}
		c.slots = slices.Delete(c.slots, i, i+1)
	}
	next := make([]slot, 0, len(toxics))
	for _, t := range toxics {
		s := slot{toxic: t}
		i := slices.IndexFunc(c.slots, func(s slot) bool { return s.toxic.ID == t.ID })
		switch {
		case i >= 0 && c.slots[i].stage != nil:
			s.stage = c.slots[i].stage
			if c.slots[i].toxic != t {
				s.stage.set(now, t.Attributes)
			}
		case i < 0 && !t.Spares(at):
			s.stage = t.Attributes.stage(now, t, at)
			started = append(started, t)
		}
		next = append(next, s)
	}
	c.slots = next
	return started
}

// pass pushes chunks to the first stage at index i or later. If there is none, it appends them to c.out.
func (c *Chain) pass(now time.Time, i int, chunks []Chunk) {
	if i := slices.IndexFunc(chunks, func(x Chunk) bool { return x.End == EndClose || x.End == EndReset }); i >= 0 {
		c.verdict = chunks[i].End
		return
	}
	chunks = slices.DeleteFunc(chunks, func(x Chunk) bool {
		if x.lost && x.Call != 0 {
			c.lost = append(c.lost, x.Call)
		}
		return x.lost
	})
	for ; i < len(c.slots); i++ {
		if s := c.slots[i].stage; s != nil {
			for _, x := range chunks {
				s.push(now, x)
			}
			return
		}
	}
	c.out = append(c.out, chunks...)
}

// Push adds x, and owns its data from then on.
func (c *Chain) Push(now time.Time, x Chunk) { c.pass(now, 0, []Chunk{x}) }

// Advance moves chunks from stage to stage, and returns when to call it again; zero: after the next Push or Sync.
func (c *Chain) Advance(now time.Time) (due time.Time) {
	for i, s := range c.slots {
		for s.stage != nil && c.verdict == EndNone {
			moved, ok, d := s.stage.pop(now)
			if !ok {
				due = earlier(due, d)
				break
			}
			c.pass(now, i+1, []Chunk{moved})
		}
	}
	return due
}

// Pop returns the next chunk that has passed all stages. If there is none, due is when to call again, as for Advance.
func (c *Chain) Pop(now time.Time) (x Chunk, ok bool, due time.Time) {
	due = c.Advance(now)
	if c.verdict != EndNone {
		return Chunk{End: c.verdict}, true, time.Time{}
	}
	if len(c.out) == 0 {
		return Chunk{}, false, due
	}
	x, c.out = shift(c.out)
	return x, true, time.Time{}
}

// Verdict returns EndClose or EndReset if a toxic ends the connection, and EndNone otherwise.
func (c *Chain) Verdict() End { return c.verdict }

// earlier returns the earlier of two times. The zero time means never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
