package load

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Txn is the kind of an operation that executes Operation.Micro as one transaction.
const Txn Kind = "txn"

// MicroKind is what a part of a transaction does. The names are Elle's.
type MicroKind string

const (
	MicroRead   MicroKind = "r"      // reads a register into Value, or a list into List
	MicroWrite  MicroKind = "w"      // sets a register to Value
	MicroAppend MicroKind = "append" // adds Value to the end of a list
)

// Micro is a micro-operation: one part of a transaction. A read with neither Value nor List has found nothing, or has not returned.
type Micro struct {
	Kind  MicroKind `json:"f"`
	Key   string    `json:"key"`
	Value *int64    `json:"value,omitempty"`
	List  []int64   `json:"list,omitzero"` // an empty list is not nil
}

// Result returns the value or the list as EDN: 7, [1 2] or nil.
func (m Micro) Result() string {
	switch {
	case m.List != nil:
		return fmt.Sprint(m.List)
	case m.Value != nil:
		return strconv.FormatInt(*m.Value, 10)
	}
	return "nil"
}

// String returns a text such as "append x 3" or "r x [1 3]".
func (m Micro) String() string { return fmt.Sprintf("%s %s %s", m.Kind, m.Key, m.Result()) }

// Transaction returns the micro-operations as text; "" if the operation has none.
func (o Operation) Transaction() string {
	parts := make([]string, len(o.Micro))
	for i, m := range o.Micro {
		parts[i] = m.String()
	}
	return strings.Join(parts, ", ")
}

// Writes reports whether the operation can change what later ones return.
func (o Operation) Writes() bool {
	if len(o.Micro) > 0 {
		return slices.ContainsFunc(o.Micro, func(m Micro) bool { return m.Kind != MicroRead })
	}
	return !o.ReadOnly && o.Kind.Write()
}
