package statement

import (
	"cmp"
	"slices"

	"whitewater/internal/network/request"
)

// change is what one statement can do to the data.
type change uint8

const (
	mayChange      change = iota // whatever its result is
	changesItsRows               // a result without rows proves that it has changed nothing
	changesNothing
	commitsEarlier
	undoesEarlier
)

// classify sets the change of a statement that has its name.
func (d Dialect) classify(p *part, all tokens) {
	verb := verbOf(p.name)
	looksHarmless := onlyPrepares(p.name) || onlyReads(p.name)
	countsRows := isWrite(verb) || isOneOf(verb, "SELECT", "WITH", "(query)", "FETCH", "MOVE", "COPY", "LOAD")
	var hidden string
	if countsRows || verb == "SET" {
		hidden = hiddenWrite(verb, all)
	}
	switch {
	case all.startsWith(commit, "PREPARED"):
		p.hidden = "COMMIT PREPARED"
	case p.name == commit, p.name == begin && d == MySQL:
		p.change = commitsEarlier
	case p.name == rollback, p.name == "ABORT":
		p.change = undoesEarlier
	case looksHarmless && hidden != "":
		p.hidden = hidden
	case looksHarmless:
		p.change = changesNothing
	case countsRows && hidden == "" && countsAllWrites(all):
		p.change = changesItsRows
	}
}

// hiddenWrite names a part of a statement that may write whatever rows the statement has; "" if there is none.
func hiddenWrite(verb string, all tokens) string {
	switch function := unknownFunction(all); {
	case function != "":
		return withoutValues(function) + called
	case verb == "SELECT" && all.has("INTO") && !all.has("INTO", "@"):
		return "SELECT INTO"
	case all.has("NEXT", "VALUE", "FOR"):
		return "NEXT VALUE"
	}
	return ""
}

// countsAllWrites reports whether the clause WITH has no write, or a single one whose rows are the result. Many queues poll in that way.
func countsAllWrites(all tokens) bool {
	if !all.startsWith("WITH") {
		return true
	}
	var writers []string
	var name string
	for i := 1; i < len(all); i++ {
		switch {
		case all[i].depth != all[0].depth:
		case isOneOf(all[i-1].text, "WITH", "RECURSIVE", ","):
			name = all[i].text
		case all[i].text == "(" && isWrite(outline(all[i:].inside().words())):
			writers = append(writers, name)
		}
	}
	if len(writers) != 1 {
		return len(writers) == 0
	}
	query := afterWith(all.words())
	source := from(query, "FROM")
	if len(source) < 2 || !isOneOf(query[0], "SELECT") || source[1] != writers[0] {
		return false
	}
	return len(source) == 2 || (isOneOf(source[2], "ORDER") && from(source, "OFFSET", "LIMIT") == nil)
}

// noteChange adds a statement of the text.
func (r *Run) noteChange(p part) {
	r.changes = append(r.changes, p.change)
	r.hidden = cmp.Or(r.hidden, p.hidden)
}

// NoteResult takes the result of the next statement of the text.
func (r *Run) NoteResult(hasNoRow bool) {
	if r.results < len(r.changes) && hasNoRow && r.changes[r.results] == changesItsRows {
		r.changes[r.results] = changesNothing
	}
	r.results++
}

// Effects returns what the statements and their results tell. The state in a reply cannot show how a transaction has ended, or that
// the next one has begun.
func (r *Run) Effects() (e request.Effect) {
	if at := slices.IndexFunc(r.changes, change.endsTransaction); at >= 0 {
		e = request.CommitsEarlier
		if r.changes[at] == undoesEarlier {
			e = request.UndoesEarlier
		}
	}
	firstWrite := slices.IndexFunc(r.changes, change.isWrite)
	isWhole := len(r.changes) > 0 && r.results <= len(r.changes) // a long text is cut off
	if firstWrite < 0 && isWhole {
		e |= request.ChangesNothing
	}
	if firstWrite >= 0 && slices.Contains(r.changes[firstWrite:], commitsEarlier) {
		e |= request.CommitsOwn
	}
	return e
}

func (c change) isWrite() bool { return c == mayChange || c == changesItsRows }

func (c change) endsTransaction() bool { return c == commitsEarlier || c == undoesEarlier }
