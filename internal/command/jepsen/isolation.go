package jepsen

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/txn"
)

func (t *transactions) judge(ctx context.Context, v *verdict) {
	r := txn.Check(ctx, t.builder.History(), t.options)
	for _, a := range r.Anomalies {
		t.report(v, a)
	}
	v.Verdict, v.Summary = r.Verdict, t.restore(r.Summary)
	for _, m := range r.RuledOut {
		v.ruledOut = append(v.ruledOut, string(m))
	}
	if r.Foreign > 0 {
		v.Summary += "; to judge them, give the registers' first value with --initial-value, such as nil or 0"
	}
	for _, rule := range t.demands.rules {
		t.apply(ctx, v, rule, r)
	}
}

// apply judges what the checker has allowed.
func (t *transactions) apply(ctx context.Context, v *verdict, rule rule, r txn.Result) {
	var found []txn.Anomaly
	name := rule.names[0]
	for _, a := range r.Allowed {
		switch {
		case slices.Contains(rule.forbids, a.Name) || rule.cycle != nil && a.Cycle != nil && !a.Inferred && rule.cycle(t, a):
			found = append(found, a)
		case slices.Contains(rule.doubts, a.Name):
			v.unknown("a history of this kind cannot decide %s: it has %s, and does not show whether that is one of the forbidden cases", name, a.Name)
		case r.Partial && slices.Contains(rule.forbids, strings.Replace(a.Name, "G-nonadjacent", "G-single", 1)):
			v.unknown("%s was not decided: the history has %s, and is too large to rule out G-single", name, a.Name)
		}
	}
	for _, g := range rule.guarantees(t.options.Kind) {
		if r.Verdict != check.Pass || len(found) > 0 || !slices.Contains(r.RuledOut, g.ImpliedBy()) {
			continue
		}
		if a, complete := txn.Missed(ctx, t.builder.History(), t.options, g); a != nil {
			found = append(found, *a)
		} else if !complete {
			v.unknown("%s was not decided: the history is not %s, and is too large to judge by less", name, g.ImpliedBy())
		}
	}
	first := v.Verdict != check.Fail
	for _, a := range found {
		t.report(v, a)
	}
	if len(found) > 0 && rule.model {
		if v.ruledOut = append(v.ruledOut, name); first {
			v.Summary = fmt.Sprintf("not %s: %s", name, v.Summary)
		}
	}
}

// report adds an anomaly to the evidence, unless it is there.
func (t *transactions) report(v *verdict, a txn.Anomaly) {
	if slices.Contains(v.anomalies, a.Name) {
		return
	}
	v.anomalies = append(v.anomalies, a.Name)
	var ops []int
	for _, id := range a.Txns {
		if id <= v.history.ops.length {
			ops = append(ops, id-1)
		}
	}
	v.fail(ops, "%s: %s", a.Name, t.restore(a.Text))
	for i := range a.Cycle {
		if a.Cycle[i].Text = t.restore(a.Cycle[i].Text); i < maxNamed {
			v.note("%s", a.Cycle[i].Text)
		}
	}
	for _, text := range a.Premises {
		v.note("%s", t.restore(text))
	}
	if a.Cycle != nil && len(a.Cycle) <= maxNamed && (v.Cycle == nil || len(a.Cycle) < len(v.Cycle.Edges)) {
		v.Cycle = &check.Cycle{Anomaly: a.Name, Edges: a.Cycle}
	}
}

var nameNumber = regexp.MustCompile(`\b9\d{18}\b`)

// restore replaces the numbers that stand for other values in a text of the checker.
func (t *transactions) restore(text string) string {
	return nameNumber.ReplaceAllStringFunc(text, func(digits string) string {
		if number, err := strconv.ParseInt(digits, 10, 64); err == nil {
			return t.names.text(number)
		}
		return digits
	})
}
