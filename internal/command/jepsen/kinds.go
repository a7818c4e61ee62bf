package jepsen

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// model converts operations for a checker.
type model interface {
	add(s step) error // gets each operation at most once
	judge(ctx context.Context, v *verdict)
}

// role says what the value of a function is.
type role uint8

const (
	transacts role = iota // micro-operations, with their results if it has succeeded
	reads                 // its result; it has no effect
	removes               // its result
	writes                // its argument
	swaps                 // its argument, [old new]
	counts                // its argument; the completion may have another number
	locks                 // nothing, or the name of a lock
	acts                  // nothing that matters
)

func (r role) returns() bool { return r == reads || r == removes }

// kind is what --model names.
type kind struct {
	name, property string
	functions      map[string]role
	model          func(Options) model
	transactions   bool // any function is one
	anonymous      bool // entries need no process
	sets           bool // a read returns a collection
	alwaysKeyed    bool // the field key names a key, even if no value repeats
	noTuples       bool // no value is [key value]
}

func kinds() []kind {
	const isolated, kept = "transactions must be isolated as the consistency models demand", "the set keeps every element that was added, and has no others"
	set, txn := map[string]role{"add": writes, "read": reads}, map[string]role{"txn": transacts}
	queue := map[string]role{"enqueue": writes, "dequeue": removes, "drain": removes}
	return []kind{
		{
			name: "cas-register", property: "each register behaves like a single copy that executes one operation at a time",
			functions: map[string]role{"read": reads, "write": writes, "cas": swaps}, model: newRegisters,
		},
		{
			name: "kv", alwaysKeyed: true, property: "each key behaves like a single copy that executes one operation at a time", model: newStores,
			functions: map[string]role{"get": reads, "read": reads, "put": writes, "write": writes, "append": writes, "cas": swaps, "delete": acts},
		},
		{name: "mutex", property: "at most one process holds the lock at a time", functions: map[string]role{"acquire": locks, "release": locks}, model: newRegisters},
		{name: "set", property: kept, functions: set, model: eachKey(newSet), sets: true},
		{name: "set-full", property: kept, functions: set, model: eachKey(newSet), sets: true},
		{
			name: "counter", property: "every read is within the sums that the additions allow",
			functions: map[string]role{"add": counts, "read": reads}, model: eachKey(newCounter),
		},
		{
			name: "bank", property: "every read of all accounts shows the same total",
			functions: map[string]role{"transfer": acts, "read": reads}, model: eachKey(newBank),
		},
		{name: "queue", property: "a message is delivered at most once, and only if it was enqueued", functions: queue, model: eachKey(newQueue)},
		{name: "total-queue", property: "every acknowledged message is delivered, and none that was not enqueued", functions: queue, model: eachKey(newQueue)},
		{name: "unique-ids", property: "no id is returned twice", functions: map[string]role{"generate": reads}, model: eachKey(newIDs), noTuples: true},
		{name: "list-append", property: isolated, functions: txn, model: newTransactions, transactions: true},
		{name: "rw-register", property: isolated, functions: txn, model: newTransactions, transactions: true},
		{name: "long-fork", property: "all reads see the writes in one order", functions: txn, model: newForks, transactions: true, anonymous: true},
		{
			name: "comments", property: "a read that has a write also has those that were acknowledged before that began",
			functions: map[string]role{"write": writes, "read": reads}, model: eachKey(newSet), sets: true, anonymous: true,
		},
		{
			name: "sequential", property: "reads see the writes of a process in their order",
			functions: map[string]role{"write": acts, "add": acts, "read": reads}, model: eachKey(newSequences), noTuples: true,
		},
	}
}

// Models returns the names of the models.
func Models() (names []string) {
	for _, k := range kinds() {
		names = append(names, k.name)
	}
	return names
}

func (k kind) has(f string) bool {
	_, known := k.functions[f]
	return known
}

// lacks returns the error for a function of another model.
func (k kind) lacks(f string) error {
	var others []string
	for _, other := range kinds() {
		if other.has(f) && len(others) < 2 {
			others = append(others, other.name)
		}
	}
	own := strings.Join(slices.Sorted(maps.Keys(k.functions)), ", ")
	if len(others) == 0 {
		return fmt.Errorf("the field f of %s is one of %s", k.name, own)
	}
	return fmt.Errorf("the field f of %s is one of %s; try --model %s", k.name, own, strings.Join(others, " or "))
}
