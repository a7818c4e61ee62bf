package statement

import (
	"regexp"
	"strings"
)

// locking is how a statement locks rows.
type locking int

const (
	locksNothing locking = iota
	locksFree            // it takes only locks that are free
	locksNew             // it adds rows, and may wait for an equal key
	locksAny             // it waits for rows that others have locked
)

var locksRows = regexp.MustCompile(`(^|` + with + `)(UPDATE|DELETE|MERGE|REPLACE)\b| FOR (UPDATE|SHARE)$`)

func lockingOf(p part) locking {
	switch {
	case strings.HasSuffix(p.name, " SKIP LOCKED"), strings.HasSuffix(p.name, " NOWAIT"):
		return locksFree
	case p.overwrites, locksRows.MatchString(p.name):
		return locksAny
	case verbOf(p.name) == "INSERT", strings.HasPrefix(p.name, with):
		return locksNew
	}
	return locksNothing
}

// isolation is the level of a transaction. The zero value says that none was asked for.
type isolation int

const (
	weak isolation = iota + 1 // it never fails to serialize
	repeatableRead
	serializable
)

// isolationOf reads a BEGIN, a SET or a RESET of PostgreSQL. "isDefault" says that the level is for all later transactions.
func isolationOf(all tokens) (level isolation, isDefault bool) {
	isDefault = all.has("CHARACTERISTICS") || all.has("default_transaction_isolation") || all.startsWith("RESET", "ALL")
	asks := all.has("ISOLATION", "LEVEL") || all.has("transaction_isolation") || (isDefault && !all.has("CHARACTERISTICS"))
	value := strings.Trim(all[len(all)-1].source, `'"`)
	switch {
	case all.has("DEFERRABLE") && !all.has("NOT", "DEFERRABLE"): // it waits until it cannot fail
		return weak, isDefault
	case !asks, isDefault && all.has("LOCAL"):
		return 0, false
	case all.has("SERIALIZABLE"), isOneOf(value, "serializable"):
		return serializable, isDefault
	case all.has("REPEATABLE", "READ"), isOneOf(value, "repeatable read"):
		return repeatableRead, isDefault
	}
	return weak, isDefault
}

// transaction is what is known of the open one. It claims too little rather than too much.
type transaction struct {
	isolation  isolation
	holdsLocks bool
}

// mayDeadlock reports whether a statement can both wait for another transaction and make it wait.
func (t transaction) mayDeadlock(p part) bool {
	return p.locks == locksAny || (p.locks == locksNew && t.holdsLocks)
}

// mayNotSerialize follows the rules of PostgreSQL.
func (t transaction) mayNotSerialize(p part, level isolation) bool {
	switch level {
	case serializable:
		readsTable := strings.HasPrefix(p.name, "SELECT FROM ") && !strings.Contains(p.name, called)
		return p.locks != locksNothing || (t.holdsLocks && (p.isPlain || readsTable))
	case repeatableRead:
		return p.locks == locksAny
	}
	return false
}
