package jepsen

import (
	"cmp"
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/command/jepsen/edn"
)

// independent has a model for each key.
type independent struct {
	create func() model
	models []model // by key
}

func eachKey(create func(Options) model) func(Options) model {
	return func(o Options) model { return &independent{create: func() model { return create(o) }} }
}

func (m *independent) add(s step) error {
	for int(s.key) >= len(m.models) {
		m.models = append(m.models, m.create())
	}
	return m.models[s.key].add(s)
}

// judge gives the worst verdict of a key. Keys with nothing to judge count only if there are no others.
func (m *independent) judge(ctx context.Context, v *verdict) {
	if len(m.models) == 1 {
		m.models[0].judge(ctx, v)
		return
	}
	first, count := map[check.Verdict]string{}, map[check.Verdict]int{}
	for key, one := range m.models {
		v.Verdict, v.scope = "", fmt.Sprintf("key %.60s: ", v.keys[key])
		one.judge(ctx, v)
		first[v.Verdict] = cmp.Or(first[v.Verdict], v.Summary)
		count[v.Verdict]++
	}
	v.scope = ""
	for _, worst := range []check.Verdict{check.Fail, check.Unknown, check.Pass, check.NotObserved} {
		if count[worst] > 0 {
			v.Verdict, v.Summary = worst, fmt.Sprintf("%s (%s: %d of %s)", first[worst], worst, count[worst], plural.Count(len(m.models), "key"))
			break
		}
	}
	if v.Verdict == check.Pass && count[check.NotObserved] > 0 {
		v.Summary += "; the others have nothing to judge"
	}
}

// keyField watches the values of the field key. If none repeats, they are ids of requests and name no registers.
type keyField struct {
	seen    dictionary
	repeats bool
	open    map[int32]string // by key: the request that has not succeeded
}

// addRequest is like add, but another try of a request that has not succeeded may keep its id.
func (k *keyField) addRequest(f string, w written, succeeded bool) {
	if w.key.Kind() == edn.Nil || k.repeats {
		return
	}
	k.add(w.key)
	n, request := k.seen.number(w.key), f+" "+string(w.invoked.Source())
	k.repeats = k.repeats && k.open[n] != request
	switch {
	case succeeded:
		delete(k.open, n)
	case k.open == nil:
		k.open = map[int32]string{n: request}
	default:
		k.open[n] = request
	}
}

func (k *keyField) add(key edn.Value) {
	if known := len(k.seen.texts); key.Kind() != edn.Nil && !k.repeats {
		k.repeats = int(k.seen.number(key)) < known
	}
}

func (k *keyField) hasIDs() bool { return len(k.seen.texts) > 0 && !k.repeats }
