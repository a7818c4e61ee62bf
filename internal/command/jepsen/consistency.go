package jepsen

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/txn"
)

// demands are what transactions must obey.
type demands struct {
	models []txn.Model // for the checker
	names  []string    // of the models, if any is not one of these
	rules  []rule
}

// rule is a model or an anomaly of Elle's that the checker does not know by that name.
type rule struct {
	names   []string
	model   bool
	floor   txn.Model                                 // the rule forbids all that this does
	forbids []string                                  // and these anomalies
	sees    []txn.Guarantee                           // and what breaks these
	cycle   func(t *transactions, a txn.Anomaly) bool // and cycles of this shape
	doubts  []string                                  // anomalies that it forbids in some cases, which the history does not tell apart
}

// guarantees returns what transactions must see. The checker infers no order of a register's writes once snapshot isolation is ruled
// out, so another anomaly can hide a G-single. A read that misses one of its causes shows it without that order.
func (r rule) guarantees(kind txn.Kind) []txn.Guarantee {
	if kind == txn.RWRegister && r.sees == nil && slices.Contains(r.forbids, "G-single") {
		return []txn.Guarantee{txn.CausalReads}
	}
	return r.sees
}

// modelRules follows Adya (1999), Bailis et al. (2013), Cerone et al. (2015) and Terry et al. (1994). The models of single objects take
// the database as one object, and each transaction as an operation on it.
func modelRules() []rule {
	const committed, uncommitted = txn.ReadCommitted, txn.ReadUncommitted
	list := strings.Fields
	single, atomic := list("G-single lost-update"), []txn.Guarantee{txn.ReadAtomic}
	return []rule{
		{names: list("PL-1"), floor: uncommitted},
		{names: list("PL-2"), floor: committed},
		{names: list("PL-2.99"), floor: txn.RepeatableRead},
		{names: list("PL-SI"), floor: txn.SnapshotIsolation},
		{names: list("conflict-serializable view-serializable 1SR PL-3"), floor: txn.Serializable},
		{names: list("session-serializable sequential"), floor: "strong-session-serializable"},
		{names: list("linearizable PL-SS"), floor: txn.StrictSerializable},
		{names: list("strong-session-PL-1"), floor: "strong-session-read-uncommitted"},
		{names: list("strong-session-PL-2"), floor: "strong-session-read-committed"},
		{names: list("strong-PL-1"), floor: "strong-read-uncommitted"},
		{names: list("strong-PL-2"), floor: "strong-read-committed"},

		{names: list("cursor-stability PL-CS"), floor: committed, forbids: list("lost-update"), cycle: onOneKey},
		{names: list("monotonic-atomic-view"), floor: committed, sees: []txn.Guarantee{txn.MonotonicAtomicView}},
		{names: list("read-atomic"), floor: committed, forbids: list("internal"), sees: atomic},
		{names: list("update-atomic ROLA"), floor: committed, forbids: list("internal lost-update"), sees: atomic, cycle: onOneKey},
		{names: list("causal-cerone"), floor: committed, forbids: list("internal"), sees: []txn.Guarantee{txn.CausalReads}},
		{names: list("consistent-view PL-2+"), floor: committed, forbids: single},
		{names: list("parallel-snapshot-isolation"), floor: committed, forbids: list("G-single lost-update internal"), sees: []txn.Guarantee{txn.CausalReads}},

		{names: list("monotonic-view PL-2L"), floor: committed, sees: []txn.Guarantee{txn.MonotonicAtomicView}, doubts: list("G-single")},
		{names: list("monotonic-snapshot-read PL-MSR"), floor: committed, doubts: list("G-single G-nonadjacent")},
		{names: list("forward-consistent-view PL-FCV"), floor: committed, forbids: single, doubts: list("G-nonadjacent")},
		{names: list("update-serializable PL-3U"), floor: committed, forbids: single, cycle: oneReader, doubts: list("G-nonadjacent G2-item")},
		{
			names: list("prefix"), floor: committed, forbids: list("internal"), sees: []txn.Guarantee{txn.CausalReads}, cycle: forked,
			doubts: list("G-single G-nonadjacent"),
		},

		{names: list("read-your-writes"), floor: uncommitted, sees: []txn.Guarantee{txn.ReadYourWrites}},
		{names: list("monotonic-reads"), floor: uncommitted, sees: []txn.Guarantee{txn.MonotonicReads}},
		{names: list("monotonic-writes"), floor: "strong-session-read-uncommitted", sees: []txn.Guarantee{txn.MonotonicWrites}},
		{names: list("writes-follow-reads"), floor: uncommitted, sees: []txn.Guarantee{txn.WritesFollowReads}},
		{names: list("PRAM"), floor: "strong-session-read-uncommitted", sees: []txn.Guarantee{txn.ReadYourWrites, txn.MonotonicReads, txn.MonotonicWrites}},
		{names: list("causal"), floor: "strong-session-read-committed", sees: []txn.Guarantee{txn.Causal}},
	}
}

// anomalyRules has each anomaly with those that are cases of it. The histories have no predicates, so G2 is G2-item.
func anomalyRules() (rules []rule) {
	list := strings.Fields
	for _, c := range []struct{ names, cycles, others string }{
		{"G0", "G0", ""},
		{"G1c", "G0 G1c", "future-read"},
		{"G1", "G0 G1c", "future-read G1a G1b incompatible-order dirty-update"},
		{"G-single G-single-item", "G-single", ""},
		{"G-nonadjacent G-nonadjacent-item", "G-single G-nonadjacent", ""},
		{"G2 G2-item", "G-single G-nonadjacent G2-item", "lost-update"},
	} {
		forbids := list(c.others)
		for _, order := range []string{"", "-process", "-realtime"} {
			with := func(names string) []string { return list(strings.ReplaceAll(names+" ", " ", order+" ")) }
			forbids = slices.Concat(forbids, with(c.cycles))
			rules = append(rules, rule{names: with(c.names), forbids: forbids})
		}
	}
	for _, name := range list("G1b internal lost-update future-read dirty-update incompatible-order duplicate-elements garbage-read") {
		rules = append(rules, rule{names: list(name), forbids: list(name)})
	}
	return append(rules,
		rule{names: list("G1a"), forbids: list("G1a incompatible-order dirty-update")},
		rule{names: list("write-skew"), forbids: list("G2-item lost-update")},
		rule{names: list("cyclic-versions"), forbids: list("G0 incompatible-order")},
		rule{names: list("predicate-read-miss")},
		rule{names: list("G-cursor"), forbids: list("lost-update"), cycle: onOneKey},
		rule{names: list("G-monotonic"), sees: []txn.Guarantee{txn.MonotonicAtomicView}, doubts: list("G-single")},
		rule{names: list("G-update"), forbids: list("G-single"), cycle: oneReader, doubts: list("G-nonadjacent G2-item")},
		rule{names: list("GSIb G-SIb GSI G-SI"), forbids: list("G-single"), doubts: list("G-nonadjacent")},
		rule{names: list("GSIa G-SIa G-MSR"), doubts: list("G-single G-nonadjacent")},
	)
}

// onOneKey reports whether a transaction overwrote a later state of a key than it had read.
func onOneKey(_ *transactions, a txn.Anomaly) bool {
	return a.Name == "G-single" && !slices.ContainsFunc(a.Cycle, func(e check.Edge) bool { return e.Key != a.Cycle[0].Key || e.Kind == "wr" })
}

// oneReader reports whether at most one transaction of a cycle writes nothing.
func oneReader(t *transactions, a txn.Anomaly) bool {
	readers := slices.DeleteFunc(slices.Clone(a.Txns), func(id int) bool { return t.updates[id-1] })
	return (a.Name == "G-nonadjacent" || a.Name == "G2-item") && len(readers) <= 1
}

// forked reports whether each transaction that missed a write has seen the one before it in the cycle.
func forked(_ *transactions, a txn.Anomaly) bool {
	for i, e := range a.Cycle {
		if a.Cycle[(i+1)%len(a.Cycle)].Kind == "rw" && e.Kind != "wr" {
			return false
		}
	}
	return a.Name == "G-single" || a.Name == "G-nonadjacent"
}

func find(rules []rule, name string) (rule, bool) {
	for _, r := range rules {
		if i := slices.IndexFunc(r.names, func(known string) bool { return strings.EqualFold(known, name) }); i >= 0 {
			r.names = r.names[i : i+1]
			return r, true
		}
	}
	return rule{}, false
}

func namesOf(rules []rule) (names []string) {
	for _, r := range rules {
		names = append(names, r.names...)
	}
	return names
}

// words returns the names in the values of a flag, which may be written as Clojure does.
func words(values []string) []string {
	return strings.FieldsFunc(strings.Join(values, " "), func(r rune) bool { return strings.ContainsRune(" :[]", r) })
}

func parseDemands(o Options) (d demands, err error) {
	models := words(o.ConsistencyModels)
	for _, name := range words(o.Anomalies) {
		if model, ok := strings.CutSuffix(name, "-cycle-exists"); ok {
			if len(models) == 0 {
				models = []string{string(txn.StrictSerializable)}
			}
			models = append(models, model)
		} else if r, known := find(anomalyRules(), name); known {
			d.rules = append(d.rules, r)
		} else {
			return d, fmt.Errorf("--anomalies %q: choose from %s", name, strings.Join(namesOf(anomalyRules()), ", "))
		}
	}
	for _, name := range models {
		if m, err := txn.ParseModel(strings.ToLower(name)); err == nil {
			d.models = append(d.models, m)
		} else if r, known := find(modelRules(), name); known {
			r.model = true
			d.models, d.rules, d.names = append(d.models, r.floor), append(d.rules, r), models
		} else {
			return d, fmt.Errorf("--consistency-models %q: choose from %s", name, strings.Join(append(txn.Models(), namesOf(modelRules())...), ", "))
		}
	}
	d.models = slices.Compact(d.models)
	return d, nil
}
