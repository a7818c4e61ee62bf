package ledger

import (
	"strings"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Session is what one client does at one node.
type Session struct{ Client, Node string }

func SessionOf(op *load.Operation) Session { return Session{op.Client, check.LastNode(*op)} }

// MayWrite reports whether the value of an operation may have been stored.
func MayWrite(op *load.Operation) bool {
	mayHaveSwapped := op.Kind == load.CAS && (op.Swapped || op.Outcome == load.Unknown)
	return op.Outcome != load.Failed && (op.Kind == load.Put || op.Kind == load.Append || mayHaveSwapped)
}

// IsRead reports whether an operation is a read that has succeeded.
func IsRead(op *load.Operation) bool { return op.Kind == load.Get && op.Outcome == load.OK }

// TokensOf returns the appended tokens that a value consists of.
func TokensOf(value string) map[string]bool {
	has := map[string]bool{}
	for token := range strings.SplitAfterSeq(value, ";") {
		has[token] = true
	}
	return has
}
