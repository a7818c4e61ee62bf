package statement

import (
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// Purpose tells what the statements of a name are for. A query that locks rows or calls a function may write.
func Purpose(name string) request.Purpose {
	p := request.Purpose{
		Prepares: true,
		LogsIn:   name == "login",
		Removes:  slices.ContainsFunc(Writes(name), func(w Write) bool { return w.Verb == "DELETE" || w.Verb == "TRUNCATE" }),
		Begins:   name == begin || name == rollback,
		Commits:  verbOf(name) == commit,
		Aborts:   name == rollback,
		Greets:   name == "login",
	}
	for one := range strings.SplitSeq(name, "; ") {
		if !onlyPrepares(one) {
			p.Prepares = false
			p.MayWrite = p.MayWrite || !onlyReads(one)
		}
	}
	p.NamesNoData = !p.Prepares && !p.MayWrite && !strings.Contains(name, " FROM")
	return p
}

func onlyPrepares(name string) bool {
	switch verbOf(name) {
	case "login", "prepare", "ping", "(empty)", "SET", "USE", begin, rollback, "SAVEPOINT", "RELEASE", "DISCARD", deallocate:
		return true
	}
	return false
}

func onlyReads(name string) bool {
	locks := strings.Contains(name, " FOR UPDATE") || strings.Contains(name, " FOR SHARE")
	return isOneOf(verbOf(name), "SELECT", "SHOW") && !locks && !strings.Contains(name, called)
}

// Write is a statement that changes the rows of a table.
type Write struct {
	Verb, Table string
	InWith      bool
	IsCounted   bool // the status Empty would say that it has changed nothing
}

// Writes returns those that a request of some name runs.
func Writes(name string) (all []Write) {
	if strings.HasPrefix(name, commitAfter) {
		return nil
	}
	statements := strings.Split(name, "; ")
	for i, one := range statements {
		if strings.HasPrefix(one, preparing) {
			continue
		}
		for j, clause := range strings.Split(one, with) {
			words := slices.DeleteFunc(strings.Fields(clause), func(word string) bool { return word == "INTO" || word == "FROM" })
			if len(words) < 2 || (!isWrite(words[0]) && words[0] != "TRUNCATE") {
				continue
			}
			all = append(all, Write{Verb: words[0], Table: words[1], InWith: j > 0, IsCounted: j == 0 && i == len(statements)-1})
		}
	}
	return all
}
