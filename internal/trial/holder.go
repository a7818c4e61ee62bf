package trial

import (
	"context"
	"errors"
	"sync"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// Holder keeps the nodes of the first run that fails. Until one does, it keeps those of the first run whose nodes do not start.
type Holder struct {
	mu   sync.Mutex // guards kept
	kept *Kept
}

// Kept is a run whose nodes still run.
type Kept struct {
	runner.Held
	Folder string
	failed bool
}

// Kept returns the run that is held, or nil. The caller must release it.
func (h *Holder) Kept() *Kept {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.kept
}

// run is like [Execute]. h may be nil.
func (h *Holder) run(ctx context.Context, p *plan.Plan, o runner.Options) (runfolder.Result, error) {
	if h == nil || p.ExpectFail != nil {
		return Execute(ctx, p, o)
	}
	var offered *Kept
	o.Decided, o.Hold = judge.Failed, func(held runner.Held) { offered = &Kept{Held: held, Folder: o.Dir} }
	result, err := Execute(ctx, p, o)
	if offered == nil {
		return result, err
	}
	offered.failed = result.Verdict == check.Fail
	if other := h.choose(offered); other != nil {
		err = errors.Join(err, other.Release())
	}
	return result, err
}

// choose keeps the better of two runs, and returns the other.
func (h *Holder) choose(offered *Kept) *Kept {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.kept == nil || offered.failed && !h.kept.failed {
		h.kept, offered = offered, h.kept
	}
	return offered
}
