package trap

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/network/request"
)

// What a rule can demand of a reply.
const (
	Nothing   = "nothing"
	Something = "something"
)

// Background is the call of a [Rule] for requests that belong to none.
const Background = "none"

// NamesCall reports whether the call of a [Rule] is a request of the tests.
func NamesCall(call string) bool { return call != "" && call != Background }

// Rule chooses one request.
type Rule struct {
	From, To  []string      // machines
	Name      string        // {} stands for a word, and * for any text; "": any name
	Narrow    bool          // {} stands for no word that was seen there before, once a request has had a value there
	Call      string        // the name of the client's request that causes it, with the same wildcards; "": any
	Writes    []string      // all writes of its transaction, with the same wildcards; empty: any, or none
	AtOnce    bool          // another rule may hit its caller right after it
	New       bool          // no such request was seen before the trap was armed
	Finds     string        // Nothing, Something, or "" for both
	Nth       int           // of the requests that match; 0 is like 1
	Idle      time.Duration // the least, for an action at an idle connection
	NeedsLock bool          // a deadlock hits only a transaction that holds a lock
	Then      request.Action
	For       time.Duration // see Strike
	Times     int           // likewise
}

// armed is a rule in a set.
type armed struct {
	Rule
	name, call *regexp.Regexp
	writes     []*regexp.Regexp
	matches    int
	strike     *Strike
	struck     string // the name of its request
}

func arm(r Rule) *armed {
	a := &armed{Rule: r, name: patternOf(r.Name), call: patternOf(r.Call)}
	for _, name := range r.Writes {
		a.writes = append(a.writes, patternOf(name))
	}
	return a
}

func patternOf(name string) *regexp.Regexp {
	pattern := strings.NewReplacer(`\*`, `.*`, regexp.QuoteMeta(request.Value), `[^/: ]*`).Replace(regexp.QuoteMeta(cmp.Or(name, "*")))
	return regexp.MustCompile("^" + strings.ToValidUTF8(pattern, ".") + "$")
}

func (r *armed) fits(m request.Moment) bool {
	isTime := r.Then.AtReply() == m.Reply && r.Then.WhileIdle() == (m.Idle > 0) && m.Idle >= r.Idle
	if !isTime || !slices.Contains(r.From, m.From) || !slices.Contains(r.To, m.To) {
		return false
	}
	if isCut := r.Then == request.CutReply; (isCut && m.Cut == 0) || (!isCut && m.OnlyCut) {
		return false
	}
	if r.Finds != "" && (r.Finds == Nothing) != m.Empty {
		return false
	}
	return r.names(m) && r.fitsWrites(m) && (!r.Then.Answers() || r.accepts(m.Answer(r.Then)))
}

// fitsWrites reports whether the request's transaction has each write of the rule, and no other.
func (r *armed) fitsWrites(m request.Moment) bool {
	if len(r.writes) == 0 {
		return true
	}
	all := m.Writes.All()
	others := slices.Clone(all)
	for _, write := range r.writes {
		if !slices.ContainsFunc(all, write.MatchString) {
			return false
		}
		others = slices.DeleteFunc(others, write.MatchString)
	}
	return len(others) == 0
}

func (r *armed) accepts(answer request.Refusal) bool {
	return answer.IsPossible() && (!r.NeedsLock || !answer.LacksLock)
}

// names reports whether the rule has a name of the request, in this release or in an earlier one.
func (r *armed) names(m request.Moment) bool {
	return r.name.MatchString(m.Name) || r.namesFormerly(m)
}

func (r *armed) namesFormerly(m request.Moment) bool {
	return slices.ContainsFunc(m.Formerly.All(), r.name.MatchString)
}

// nameOf prefers the rule's name, because that of the request may have a value that looks like a word.
func (r *armed) nameOf(m request.Moment) string {
	if r.Then.WhileIdle() {
		return cmp.Or(r.Name, request.AnyName)
	}
	if r.Name == "" || strings.Contains(r.Name, "*") {
		return m.Name
	}
	return r.Name
}
