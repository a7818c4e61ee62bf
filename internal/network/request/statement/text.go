package statement

import (
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// Unknown is the name of a prepared statement that was not remembered.
const Unknown = "EXECUTE"

// Names, and parts of names.
const (
	begin       = "BEGIN"
	commit      = "COMMIT"
	commitAfter = "COMMIT after "
	rollback    = "ROLLBACK"
	rollbackTo  = "ROLLBACK TO SAVEPOINT"
	deallocate  = "DEALLOCATE"
	discardAll  = "DISCARD ALL"
	preparing   = "prepare "
	with        = "WITH "
	called      = "()"
)

// Text is what a parser remembers of any number of statements.
type Text struct {
	parts  []part
	isRead bool
}

// part is one statement. It must share no memory with the text, which may be long.
type part struct {
	name    string
	outline string
	change  change
	hidden  string // see [request.Pending.AlsoWrites]

	handle   string // the prepared statement that it is about; "" after DEALLOCATE: all
	prepares *part

	locks      locking
	locksTable bool      // it locks one row after the other
	isolation  isolation // that it asks for
	isDefault  bool      // the isolation is for all later transactions
	isPlain    bool      // a COMMIT without options
	secret     bool      // its arguments may hold a credential
	overwrites bool      // it changes a row if it cannot insert it
	maySkip    bool      // an INSERT that can succeed without a row
}

// Read takes a text that is run at once.
func (d Dialect) Read(text string) Text {
	t := Text{isRead: true}
	for all := range d.statements(text) {
		p := d.readPart(all)
		p.locksTable = p.locksTable && len(text) < request.MaxHead/2 // a long text may have been cut off before its WHERE
		if p.prepares != nil {
			p.prepares.secret = request.MentionsSecret([]byte(text[:min(len(text), request.MaxScanned)]))
		}
		t.parts = append(t.parts, p)
	}
	return t
}

// Prepare takes a text that is run later, and the message that has brought it.
func (d Dialect) Prepare(text string, message []byte) Text {
	const most = 8 // only the body of a procedure has more than one
	t := d.Read(text)
	t.parts = slices.Clone(t.parts[:min(len(t.parts), most)])
	for i := range t.parts {
		t.parts[i].secret = request.MentionsSecret(message)
	}
	return t
}

// OrUnknown replaces a text that was not remembered.
func (t Text) OrUnknown() Text {
	if t.isRead {
		return t
	}
	return Text{parts: []part{{name: Unknown, outline: Unknown, secret: true}}, isRead: true}
}

// Preparation returns the request that prepares the text.
func (t Text) Preparation() Run {
	run := Run{Name: preparing + nameOf(t.parts), secret: slices.ContainsFunc(t.parts, func(p part) bool { return p.secret })}
	run.Formerly = aliases(run.Name, preparing+formerName(t.parts))
	return run
}

// nameOf leaves out statements before the first that may write, if that would otherwise find no room.
func nameOf(parts []part) string {
	var names []string
	hasWrite := false
	for _, p := range parts {
		isFirstWrite := !hasWrite && !onlyPrepares(p.name) && !onlyReads(p.name)
		hasWrite = hasWrite || isFirstWrite
		if isFirstWrite {
			names = names[:min(len(names), mostJoined-1)]
		}
		if len(names) < mostJoined && !slices.Contains(names, p.name) {
			names = append(names, p.name)
		}
	}
	return joined(names)
}

func (d Dialect) readPart(all tokens) part {
	words := all.words()
	p := outlined(all)
	switch {
	case p.name == "PREPARE" && len(words) > 2 && words[2] != literal: // not PREPARE TRANSACTION
		p.handle = d.handle(words[1])
		p.prepares = d.prepared(all)
		p.name = preparing + p.prepares.name
	case p.name == Unknown && len(words) > 1:
		p.handle = d.handle(words[1])
	case p.name == deallocate, all.startsWith("DROP", "PREPARE"):
		p.name = deallocate
		if last := words[len(words)-1]; !isOneOf(last, "ALL") {
			p.handle = d.handle(last)
		}
	case all.startsWith("DISCARD", "ALL"):
		p.name = discardAll
	case p.name == rollback && all.has("TO"):
		p.name = rollbackTo
	case p.name == commit:
		p.isPlain = len(words) == 1 || (len(words) == 2 && isOneOf(words[1], "WORK", "TRANSACTION"))
	case p.name == begin, p.name == "SET", p.name == "RESET":
		p.isolation, p.isDefault = isolationOf(all)
	}
	d.classify(&p, all)
	return p
}

// outlined names a statement, and adds the details of a query or a write.
func outlined(all tokens) part {
	p := part{outline: strings.Clone(outline(all.words()))}
	name := p.outline
	isQuery := verbOf(name) == "SELECT"
	if !isQuery && !isWrite(name) {
		p.name = withoutValues(name)
		return p
	}
	name = withNestedCondition(name, all)
	writes := writesInWith(all)
	switch {
	case !isQuery:
		name = strings.Join(append([]string{name}, writes...), " ")
	case len(writes) > 0:
		name = strings.Join(writes, " ")
	default:
		name = withSubquery(withFunction(name, all), all)
	}
	p.name = withoutValues(name) + lockClause(all)
	p.overwrites = all.has("DO", "UPDATE") || all.has("DUPLICATE", "KEY")
	p.maySkip = verbOf(name) == "INSERT" && (all.has("NOTHING") || all.has("IGNORE") || all.has("SELECT"))
	p.locks = lockingOf(p)
	p.locksTable = isOneOf(verbOf(name), "UPDATE", "DELETE") && !all.has("WHERE") && !all.has("LIMIT")
	return p
}

// prepared returns the statement in a PREPARE. In MySQL that is a string, or a variable whose value is not known.
func (d Dialect) prepared(all tokens) *part {
	inner := part{name: Unknown}
	if at := all.index("AS"); d == PostgreSQL && at >= 0 && at+1 < len(all) {
		inner = outlined(all[at+1:])
		d.classify(&inner, all[at+1:])
	}
	if last := all[len(all)-1]; d == MySQL && len(all) == 4 && last.text == literal {
		quote := last.source[:1]
		text := strings.NewReplacer(quote+quote, quote, `\`+quote, quote, `\\`, `\`, `\n`, " ").Replace(strings.TrimSuffix(last.source[1:], quote))
		for first := range d.statements(text) {
			inner = outlined(first)
			d.classify(&inner, first)
			break
		}
	}
	return &inner
}

// handle returns the name of a prepared statement as the server knows it.
func (d Dialect) handle(word string) string {
	if d == MySQL || !strings.HasPrefix(word, `"`) {
		word = strings.ToLower(word)
	}
	return strings.Clone(unquoted(word))
}
