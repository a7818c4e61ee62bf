package workload

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// All returns the workloads. A system that names none gets the first that its driver supports.
func All() []Workload {
	return []Workload{
		keyValue(),
		set(),
		ids(),
		echo(),
		counters(),
		fencedLock(),
		messageQueue(),
		listAppend(),
		rwRegister(),
		bankTransfers(),
		linKV(),
		gCounter(),
		pnCounter(),
		kafka(),
		txnListAppend(),
		txnRWRegister(),
	}
}

// Workload is what clients do. Package checkers says how that is judged.
type Workload struct {
	Name       string
	Words      string      // what the clients do, for reports; it completes "The clients …"
	Operations []Operation // in the order in which reports list them
	// Clients returns the setup, the generators and the final reads of one run. The mix of the options has only the workload's operations.
	Clients func(load.Options) load.Workload
	// Ordered means that its systems usually keep a replicated log. The checks of such logs are then listed even if they are not observed.
	Ordered bool
	// AnyData means that its keys and values mean nothing to the system, so Data, Skew and Preload of the options apply.
	AnyData bool
	// OnlyByName means that it is a variant of another workload, so a hunt does not choose it by itself.
	OnlyByName bool
	// Promises are the words under `promises` in a system file that its checks know.
	Promises []string
	// Adapt returns the workload for some of its Promises; nil: it is the same for all.
	Adapt func(w Workload, promises []string) Workload
}

// Operation is a kind of operation that a workload uses.
type Operation struct {
	Kind     load.Kind
	Weight   int  // in the default mix; 0: only the setup or the final reads use it
	Optional bool // the workload also runs with a driver that lacks it
	BySwap   bool // with a driver that lacks it, the harness makes it from get and cas
}

// Names returns the names of all workloads.
func Names() (names []string) {
	for _, w := range All() {
		names = append(names, w.Name)
	}
	return names
}

// Kinds returns the operations of all workloads.
func Kinds() (kinds []load.Kind) {
	for _, w := range All() {
		for _, kind := range w.Kinds() {
			if !slices.Contains(kinds, kind) {
				kinds = append(kinds, kind)
			}
		}
	}
	return kinds
}

// Named returns the workload with a name.
func Named(name string) (Workload, error) {
	for _, w := range All() {
		if w.Name == name {
			return w, nil
		}
	}
	return Workload{}, fmt.Errorf("unknown workload %q: choose from %s", name, strings.Join(Names(), ", "))
}

// Choose returns the workload for a driver that has some kinds of operations: the named one, or for "" the first that the driver supports.
func Choose(name string, has []load.Kind) (Workload, error) {
	supported := slices.DeleteFunc(All(), func(w Workload) bool { return w.Lacks(has) != "" })
	if len(supported) == 0 {
		return Workload{}, fmt.Errorf("no workload can run with the operations %v: docs/reference/workloads.md says what each needs", has)
	}
	if name == "" {
		return supported[0], nil
	}
	w, err := Named(name)
	if lacks := w.Lacks(has); err == nil && lacks != "" {
		err = fmt.Errorf("the client does not have %s: choose another workload, such as %s, or add that under client.requests, or for a client program under client.operations",
			lacks, supported[0].Name)
	}
	return w, err
}

// Kinds returns the kinds of the workload's operations.
func (w Workload) Kinds() (kinds []load.Kind) {
	for _, op := range w.Operations {
		kinds = append(kinds, op.Kind)
	}
	return kinds
}

// Lacks describes what the workload needs besides what a driver has, as [Offered] returns it; "": it can run.
func (w Workload) Lacks(has []load.Kind) string {
	var required, absent []string
	if w.bySwap(has) && !slices.Contains(has, Create) { // a counter or a lock begins as a key that does not exist
		return fmt.Sprintf("%s (a cas on a key that does not exist) for the workload %s", Create, w.Name)
	}
	has = w.possible(has)
	for _, op := range w.Operations {
		if slices.Contains(has, op.Kind) {
			continue
		}
		if absent = append(absent, string(op.Kind)); !op.Optional {
			required = append(required, string(op.Kind))
		}
	}
	switch {
	case len(required) > 0:
		return fmt.Sprintf("%s for the workload %s", strings.Join(required, " and "), w.Name)
	case len(absent) == len(w.Operations):
		return fmt.Sprintf("one of %s for the workload %s", strings.Join(absent, ", "), w.Name)
	}
	return ""
}

// Apply returns the options of a load that carries out the workload. Their driver must be set. Their mix may have been written for
// another workload: it counts only if it names an operation of this one. An operation that it leaves out is then used only if it is required.
func (w Workload) Apply(o load.Options) load.Options {
	given, has := o.Mix, w.possible(o.Driver.Kinds())
	if w.bySwap(o.Driver.Kinds()) {
		o.Driver = swapDriver{o.Driver, time.Now()}
	}
	if !w.AnyData {
		o.Data, o.Preload = load.Data{}, 0
	}
	meant := namesAny(given, w.Kinds())
	o.Mix = map[load.Kind]int{}
	for _, op := range w.Operations {
		weight, named := given[op.Kind]
		if !named && (!meant || !op.Optional) {
			weight = op.Weight
		}
		if slices.Contains(has, op.Kind) {
			o.Mix[op.Kind] = weight
		}
	}
	clients := w.Clients(o)
	o.Workload = &clients
	return o
}

// Expect returns how many operations must succeed, given a scenario's minimums by kind and the operations of the driver. If the
// minimums were written for another workload, their sum holds for all operations together.
func (w Workload) Expect(least map[string]int, has []load.Kind) check.Expectations {
	e := check.Expectations{MinOK: map[load.Kind]int{}}
	meant := namesAny(least, w.Kinds())
	for name, n := range least {
		switch kind := load.Kind(name); {
		case !meant:
			e.MinOKTotal += n
		case n > 0 && slices.Contains(w.possible(has), kind) && slices.Contains(w.Kinds(), kind):
			e.MinOK[kind] = n
		}
	}
	return e
}

func namesAny[K ~string](numbers map[K]int, kinds []load.Kind) bool {
	return slices.ContainsFunc(kinds, func(kind load.Kind) bool {
		_, named := numbers[K(kind)]
		return named
	})
}

// Infer returns the workload of a history whose folder does not name it.
func Infer(history []load.Operation) Workload {
	for _, w := range All() {
		if len(history) > 0 && slices.Contains(w.Kinds(), history[0].Kind) {
			return w
		}
	}
	return keyValue()
}
