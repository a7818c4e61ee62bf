package jepsen

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
)

// Judge reads a history and judges it. An error is one of the options or of the file.
func Judge(ctx context.Context, in io.Reader, o Options) (*Judged, error) {
	k, err := o.parse()
	if err != nil {
		return nil, err
	}
	file := newReplay(in)
	defer file.close()
	keyed := attempt{file: file, kind: k, options: o}
	judged, err := keyed.run(ctx)
	if keyed.ways.together || !keyed.ways.field.hasIDs() || o.Independent != nil || k.alwaysKeyed || ctx.Err() != nil {
		return judged, err
	}
	whole := attempt{file: file, kind: k, options: o, ignoreKeys: true}
	asOne, wholeErr := whole.run(ctx)
	switch {
	case !whole.ways.field.hasIDs():
		return judged, err
	case err == nil && wholeErr == nil && judged.Finding.Verdict == check.Pass && asOne.Finding.Verdict == check.Fail:
		return nil, errors.New("no value of the field key repeats, and the verdict depends on it: add --independent if it names independent keys, or else --independent=false")
	case wholeErr == nil:
		asOne.Finding.Summary += "; the field key is ignored, because none of its values repeats"
	}
	return asOne, wholeErr
}

// attempt judges a file with one meaning of the field key.
type attempt struct {
	file       *replay
	kind       kind
	options    Options
	ignoreKeys bool
	ways       *readings // of the last pass over the file
}

// run reads the file a second time if its times go back, to see whether the clients only have different clocks.
func (a *attempt) run(ctx context.Context) (*Judged, error) {
	h, err := a.read(ctx, nil)
	if errors.Is(err, errTimeGoesBack) && a.options.Order == "" {
		return a.runSkewed(ctx, err)
	}
	if err != nil {
		return nil, err
	}
	return conclude(ctx, h, a.ways, a.kind)
}

// runSkewed judges in the order of the lines, or returns the refusal. A client whose lines arrive late looks just like one whose clock is
// behind. So a failure counts only if the order of the times has one too. The same goes for a pass if the clients rarely take turns.
func (a *attempt) runSkewed(ctx context.Context, refusal error) (*Judged, error) {
	clocks := newSkew()
	h, err := a.read(ctx, clocks)
	if ctx.Err() == nil && !clocks.explains() {
		return nil, refusal
	} else if err != nil {
		return nil, err
	}
	judged, err := conclude(ctx, h, a.ways, a.kind)
	if err != nil || judged.Finding.Verdict != check.Fail && !clocks.inBlocks() {
		return judged, err
	}
	oneClock := *a
	oneClock.options.Order = byTime
	if other, err := oneClock.run(ctx); err != nil || other.Finding.Verdict != judged.Finding.Verdict {
		return nil, cmp.Or(ctx.Err(), refusal)
	}
	return judged, nil
}

func (a *attempt) read(ctx context.Context, clocks *skew) (*history, error) {
	a.ways = newReadings(a.kind, a.options)
	a.ways.together = a.ways.together || a.ignoreKeys
	in, err := a.file.fromStart()
	if err != nil {
		return nil, err
	}
	values, err := open(in, a.options.Format)
	if err != nil {
		return nil, err
	}
	return read(ctx, values, a.ways, a.options.Order, clocks)
}

// conclude judges a history in each way that it can be understood.
func conclude(ctx context.Context, h *history, ways *readings, k kind) (*Judged, error) {
	var v *verdict
	for _, way := range ways.left {
		if err := way.complete(h.ignored); err != nil {
			return nil, err
		}
		switch next := way.judge(ctx, h, k.name); {
		case v != nil && (v.Verdict == check.Fail) != (next.Verdict == check.Fail) && ctx.Err() == nil:
			return nil, errors.New("the verdict depends on whether the values name independent keys: add --independent if they do, or else --independent=false")
		case v == nil || v.Verdict == check.Unknown:
			v = next
		}
	}
	if h.remark(v); ways.flat != 0 && v.Verdict != check.Pass {
		v.Summary += fmt.Sprintf("; the elements count as pairs, because the read in line %d does not return [key set]", ways.flat)
	}
	return &Judged{
		Finding: v.Finding, property: k.property, history: h, course: h.nemesis.course(&h.clock), named: v.named, anomalies: v.anomalies, ruledOut: v.ruledOut,
	}, ctx.Err()
}

func (r *reading) judge(ctx context.Context, h *history, name string) *verdict {
	v := &verdict{history: h, keys: r.keys.texts, Finding: check.Finding{Check: name}}
	for _, op := range h.ops.all() {
		if op.ended == endedOK {
			r.model.judge(ctx, v)
			break
		}
	}
	v.idle("the history has %s of clients, and none succeeded", plural.Count(h.ops.length, "operation"))
	switch {
	case v.Verdict == check.NotObserved:
		v.Verdict = check.Unknown
	case v.Verdict == check.Fail && r.chosen > 0 && r.nameless > 0:
		v.Verdict = check.Unknown
		v.Summary += fmt.Sprintf("; but %s of unknown outcome %s wrote: give each invocation its value",
			plural.Count(r.nameless, "operation"), plural.Agree(r.nameless, "does not say what it", "do not say what they"))
	}
	return v
}

// remark adds what a reader of the verdict should know about the file.
func (h *history) remark(v *verdict) {
	if v.Verdict == check.Pass && h.uninvoked != 0 {
		v.Summary += "; the file has no invocations, so only the order within each process is known"
	}
	if v.Verdict == check.Pass && h.widened > 0 {
		v.Summary += fmt.Sprintf("; %s %s",
			plural.Count(h.widened, "operation"), plural.Agree(h.widened, "counts from its time, which is before its line", "count from their times, which are before their lines"))
	}
	if h.skewed {
		v.Summary += "; the clients' clocks differ, so the order is that of the lines"
	}
	if v.Verdict == check.Fail && h.timedOut != 0 {
		v.Evidence = append(v.Evidence, fmt.Sprintf("line %d has a timeout of the type fail, which means no effect: if it may have had one, its type is info", h.timedOut))
	}
	if text := h.ignored.remark(); v.Verdict != check.Pass && text != "" {
		v.Evidence = append(v.Evidence, text[len("; "):])
	}
}
