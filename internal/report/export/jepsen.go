package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// History is a part of a run that one model of Jepsen can check.
type History struct {
	Model string // as elle-cli calls it: list-append, rw-register, bank, cas-register or set-full
	Key   string // key of the register, for cas-register; "" for other models
	Ops   []Op   // by time
}

// Op is the invocation or the completion of an operation.
type Op struct {
	Type    string // invoke, ok, fail or info
	F       string // what the operation does, such as read
	Value   string // as EDN
	Process int    // the client
	Time    int64  // nanoseconds since the clients began
}

// Histories converts the operations of a run. start is the time at which the clients began.
//
// Append-only keys become transactions of list-append. Each register becomes a history of its own, because cas-register is a model of
// one register. An operation of unknown outcome ends with the type "info". Its client then gets a new process number, as Jepsen requires.
func Histories(operations []load.Operation, start int64) []History {
	operations = slices.Clone(operations)
	slices.SortStableFunc(operations, func(a, b load.Operation) int { return cmp.Compare(a.Call, b.Call) })
	c := newConverter(start)
	for _, op := range operations {
		c.learn(op)
	}
	for _, op := range operations {
		c.add(op)
	}
	return c.sorted()
}

// ReadHistories is like [Histories] for the folder of a run. It reads the history twice instead of loading it.
func ReadHistories(dir string) ([]History, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return nil, err
	}
	course, err := folder.Course()
	if err != nil {
		return nil, err
	}
	c := newConverter(course.Start)
	for _, pass := range []func(load.Operation){c.learn, c.add} {
		if err := runfolder.Each(folder, runfolder.HistoryFile, pass); err != nil {
			return nil, err
		}
	}
	return c.sorted(), nil
}

func newConverter(start int64) *converter {
	return &converter{start: start, written: map[string]int{}, versions: map[version]string{}, histories: map[[2]string]*History{}, processes: map[string]int{}}
}

// learn notes which value an operation wrote or saw. All operations must be learned before the first is added.
func (c *converter) learn(op load.Operation) {
	c.registers = c.registers || slices.ContainsFunc(op.Micro, func(m load.Micro) bool { return m.Kind == load.MicroWrite })
	c.bank = c.bank || op.Kind == load.Transfer
	if op.Input != "" {
		c.written[op.Key+" "+strings.TrimSuffix(op.Input, ";")] = op.ID
	}
	if op.Revision != 0 && (op.Kind != load.CAS || op.Swapped) && !isList(op.Key) {
		c.versions[version{op.Key, op.Revision}] = cmp.Or(op.Output, op.Input)
	}
}

func isList(key string) bool { return strings.HasPrefix(key, "a") }

// sorted returns the histories, each by time.
func (c *converter) sorted() []History {
	var all []History
	for _, h := range c.histories {
		slices.SortStableFunc(h.Ops, func(a, b Op) int { return cmp.Compare(a.Time, b.Time) })
		all = append(all, *h)
	}
	slices.SortFunc(all, func(a, b History) int { return cmp.Or(cmp.Compare(a.Model, b.Model), cmp.Compare(a.Key, b.Key)) })
	return all
}

// Write writes the operations as EDN, one in each line, with their indexes.
func (h History) Write(w io.Writer) error {
	out := bufio.NewWriter(w)
	for i, op := range h.Ops {
		fmt.Fprintf(out, "{:index %d, :time %d, :process %d, :type :%s, :f :%s, :value %s}\n", i, op.Time, op.Process, op.Type, op.F, op.Value)
	}
	return out.Flush() // also returns the error of an earlier write
}

// version is a revision of a key.
type version struct {
	key      string
	revision uint64
}

type converter struct {
	start     int64
	written   map[string]int         // operation that wrote a value, by key and value
	versions  map[version]string     // value of each revision that a client has seen
	histories map[[2]string]*History // by model and key
	processes map[string]int         // current Jepsen process number of each client
	last      int                    // next unused process number
	bank      bool                   // transactions read the balances of accounts
	registers bool                   // transactions write registers, instead of appending to lists
}

// conversion is an operation converted for a Jepsen model.
type conversion struct {
	model, key, f string
	invoked, done string // Op.Value of the invocation and of the completion
	failed        bool   // it was answered, and had no effect
}

func (c *converter) add(op load.Operation) {
	converted, known := c.convert(op)
	if !known {
		return
	}
	process, running := c.processes[op.Client]
	if !running {
		process = c.last
		c.last++
		c.processes[op.Client] = process
	}
	id := [2]string{converted.model, converted.key}
	h := c.histories[id]
	if h == nil {
		h = &History{Model: converted.model, Key: converted.key}
		c.histories[id] = h
	}
	h.Ops = append(h.Ops, Op{Type: "invoke", F: converted.f, Value: converted.invoked, Process: process, Time: op.Call - c.start})
	end := Op{Type: "ok", F: converted.f, Value: converted.done, Process: process, Time: op.Ended() - c.start}
	switch {
	case op.Outcome == load.Unknown:
		delete(c.processes, op.Client)
		if op.Ended() == load.Forever {
			return // Jepsen treats an invocation without a completion as unknown, too
		}
		end.Type, end.Value = "info", converted.invoked
	case op.Outcome == load.Failed, converted.failed:
		end.Type, end.Value = "fail", converted.invoked
	}
	h.Ops = append(h.Ops, end)
}

// convert returns false for an operation that no model of Jepsen has.
func (c *converter) convert(op load.Operation) (conversion, bool) {
	switch {
	case c.bank:
		return bankOperation(op), true
	case len(op.Micro) > 0:
		return c.transaction(op), true
	case op.Kind == load.Append:
		value := fmt.Sprintf("[[:append %s %d]]", quote(op.Key), op.ID)
		return conversion{model: "list-append", f: "txn", invoked: value, done: value}, true
	case op.Kind == load.Get && isList(op.Key):
		read := "[[:r " + quote(op.Key) + " %s]]"
		return conversion{model: "list-append", f: "txn", invoked: fmt.Sprintf(read, "nil"), done: fmt.Sprintf(read, c.list(op))}, true
	case op.Kind == load.Get:
		return conversion{model: "cas-register", key: op.Key, f: "read", invoked: "nil", done: c.value(op.Key, op.Output)}, true
	case op.Kind == load.Put:
		value := c.value(op.Key, op.Input)
		return conversion{model: "cas-register", key: op.Key, f: "write", invoked: value, done: value}, true
	case op.Kind == load.Delete:
		return conversion{model: "cas-register", key: op.Key, f: "write", invoked: "nil", done: "nil"}, true
	case op.Kind == load.CAS:
		return c.compareAndSet(op), true
	case op.Kind == load.Add:
		return conversion{model: "set-full", f: "add", invoked: op.Input, done: op.Input}, true
	case op.Kind == load.Read:
		return conversion{model: "set-full", f: "read", invoked: "nil", done: "[" + op.Output + "]"}, true
	}
	return conversion{}, false
}

// transaction converts the micro-operations. Its invocation does not show what the reads return.
func (c *converter) transaction(op load.Operation) conversion {
	var invoked, done []string
	for _, m := range op.Micro {
		part := fmt.Sprintf("[:%s %s ", m.Kind, quote(m.Key))
		done = append(done, part+m.Result()+"]")
		if m.Kind == load.MicroRead {
			m.Value, m.List = nil, nil
		}
		invoked = append(invoked, part+m.Result()+"]")
	}
	converted := conversion{model: "list-append", f: "txn", invoked: "[" + strings.Join(invoked, " ") + "]", done: "[" + strings.Join(done, " ") + "]"}
	if c.registers {
		converted.model = "rw-register"
	}
	return converted
}

// bankOperation converts a transfer, or a read of all balances.
func bankOperation(op load.Operation) conversion {
	if op.Kind == load.Transfer {
		to, amount := op.Payment()
		value := fmt.Sprintf("{:from %s, :to %s, :amount %d}", quote(op.Key), quote(to), amount)
		return conversion{model: "bank", f: "transfer", invoked: value, done: value}
	}
	var balances []string
	for _, m := range op.Micro {
		balances = append(balances, fmt.Sprintf("%s %d", quote(m.Key), *cmp.Or(m.Value, new(int64))))
	}
	return conversion{model: "bank", f: "read", invoked: "nil", done: "{" + strings.Join(balances, ", ") + "}"}
}

// compareAndSet converts a compare-and-set, replacing the expected revision by its value. If no client saw that value, the operation
// becomes a plain write.
func (c *converter) compareAndSet(op load.Operation) conversion {
	next := c.value(op.Key, op.Input)
	expected, seen := op.ExpectValue, op.ExpectValue != "" || op.Expect == 0
	if op.Expect != 0 {
		expected, seen = c.versions[version{op.Key, op.Expect}]
	}
	converted := conversion{model: "cas-register", key: op.Key, f: "write", invoked: next, failed: op.Outcome == load.OK && !op.Swapped}
	if seen {
		converted.f, converted.invoked = "cas", fmt.Sprintf("[%s %s]", c.value(op.Key, expected), next)
	}
	converted.done = converted.invoked
	return converted
}

// value returns the number of the operation that wrote a value. A value that no operation wrote is returned as a quoted string, so that the
// checker reports it.
func (c *converter) value(key, value string) string {
	if value == "" {
		return "nil"
	}
	if id, found := c.written[key+" "+strings.TrimSuffix(value, ";")]; found {
		return strconv.Itoa(id)
	}
	return quote(value)
}

// list returns the elements of an append-only key.
func (c *converter) list(op load.Operation) string {
	var elements []string
	for token := range strings.SplitSeq(strings.TrimSuffix(op.Output, ";"), ";") {
		if token != "" {
			elements = append(elements, c.value(op.Key, token))
		}
	}
	return "[" + strings.Join(elements, " ") + "]"
}

var ednEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

// quote returns a string as EDN, which knows fewer escapes than Go.
func quote(s string) string { return `"` + ednEscapes.Replace(strings.ToValidUTF8(s, "\uFFFD")) + `"` }
