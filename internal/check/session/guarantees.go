package session

import (
	"cmp"
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/ledger"
	"whitewater/pkg/harness/load"
)

// OwnWrites returns the check "read-your-writes".
func OwnWrites() check.Check {
	return check.Check{
		Name: check.PromiseReadYourWrites, Needs: "reads after a write of the same session", From: check.Clients,
		Examine: func(_ context.Context, r *check.Result) string {
			walk(r, func(v *view) bool { return len(v.own) > 0 }, (*view).missedWrite)
			return fmt.Sprintf("%s showed the writes of %s session", plural.Count(r.Judged, "read"), plural.Agree(r.Judged, "its", "their"))
		},
	}
}

// Monotonic returns the check "monotonic-reads".
func Monotonic() check.Check {
	return check.Check{
		Name: check.PromiseMonotonicReads, Needs: "repeated reads of a session", From: check.Clients,
		Examine: func(_ context.Context, r *check.Result) string {
			walk(r, func(v *view) bool { return v.read != nil }, (*view).missedRead)
			return fmt.Sprintf("%s %s no older than the one before", plural.Count(r.Judged, "read"), plural.Agree(r.Judged, "was", "were"))
		},
	}
}

// view is what one session knows of one key.
type view struct {
	*key
	own      []*load.Operation          // its acknowledged writes
	read     *load.Operation            // its last read
	fresh    []string                   // values that it has read or written since its last write
	replaced map[string]*load.Operation // by value: its write that followed the value
	left     map[string]*load.Operation // by value: its read that showed another one afterwards
}

// walk judges each read that "applies" selects. "missed" returns the operation that the read contradicts, or nil.
func walk(r *check.Result, applies func(*view) bool, missed func(*view, *load.Operation) *load.Operation) {
	type place struct {
		ledger.Session
		key string
	}
	keys, views := keysOf(r.Run.History), map[place]*view{}
	for i := range r.Run.History {
		op := &r.Run.History[i]
		at := place{ledger.SessionOf(op), op.Key}
		v := views[at]
		if v == nil {
			v = &view{key: keys[op.Key], replaced: map[string]*load.Operation{}, left: map[string]*load.Operation{}}
			views[at] = v
		}
		if op.Outcome == load.OK && ledger.MayWrite(op) {
			v.wrote(op)
		}
		if !v.tells(op) {
			continue
		}
		if applies(v) {
			r.Judged++
			r.Observed.Answer(op)
			if earlier := missed(v, op); earlier != nil {
				if accuse(r, op, earlier); v.survived(earlier, op) {
					r.Classify(check.KindStaleRead, "")
				}
			}
		}
		v.saw(op)
	}
}

// survived reports whether what an operation wrote or read was seen again after a read had missed it.
func (k *key) survived(earlier, read *load.Operation) bool {
	if !k.appends {
		return k.lastRead[cmp.Or(earlier.Input, earlier.Output)] > read.Return
	}
	has := ledger.TokensOf(k.latest.Output)
	for token := range ledger.TokensOf(cmp.Or(earlier.Input, earlier.Output)) {
		if !has[token] {
			return false
		}
	}
	return k.latest.Call > read.Return
}

func (v *view) wrote(write *load.Operation) {
	for _, value := range v.fresh {
		v.replaced[value] = write
	}
	v.own, v.fresh = append(v.own, write), append(v.fresh[:0], write.Input)
}

func (v *view) saw(read *load.Operation) {
	if !v.appends && read.Found {
		v.fresh = append(v.fresh, read.Output)
		if v.read != nil && v.read.Found && v.read.Output != read.Output {
			v.left[v.read.Output] = read
		}
	}
	v.read = read
}

func (v *view) missedWrite(read *load.Operation) *load.Operation {
	if !read.Found {
		return v.own[len(v.own)-1]
	}
	if !v.appends {
		return v.replaced[read.Output]
	}
	has := ledger.TokensOf(read.Output)
	for _, write := range v.own {
		if !has[write.Input] {
			return write
		}
	}
	return nil
}

func (v *view) missedRead(read *load.Operation) *load.Operation {
	switch {
	case !v.read.Found || read.Found && read.Output == v.read.Output:
		return nil
	case !read.Found:
		return v.read
	case v.appends:
		has := ledger.TokensOf(read.Output)
		for token := range v.parts(v.read) {
			if !has[token] {
				return v.read
			}
		}
		return nil
	}
	now, before := v.writes[read.Output], v.writes[v.read.Output]
	if now != nil && before != nil && ledger.SessionOf(now) == ledger.SessionOf(before) && now.Return < before.Call {
		return v.read
	}
	return v.left[read.Output]
}
