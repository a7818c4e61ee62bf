package labnode

import (
	"cmp"
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// The RPCs of the Raft paper.
const (
	appendEntries   = "AppendEntries"
	requestVote     = "RequestVote"
	installSnapshot = "InstallSnapshot"
)

// recognised is what the types of a lab and their use show.
type recognised struct {
	calls     []call // one for each handler
	snapshots bool   // it has the interface for snapshots of 2021 and later
}

// call says how a handler appears on the wire. The maps lead from the paper's names of fields to the lab's; see node.Call.
type call struct {
	handler, name      string
	args, reply, entry map[string]string
}

// handler is a method that labrpc would serve.
type handler struct {
	*types.Func
	args, reply []field
}

// recogniser finds the paper's RPCs and fields among those of a lab.
type recogniser struct {
	files []*ast.File
	flow  flow
	terms []*types.Var // the fields that GetState returns as the term
}

// recognise reads package raft. What it cannot tell apart keeps the lab's name.
func (l *lab) recognise() (found recognised) {
	pkg, info := l.typeCheck()
	raft := pkg.Scope().Lookup("Raft")
	if raft == nil {
		return found
	}
	r := recogniser{files: l.raft.sorted(), flow: flowOf(l.raft.sorted(), info)}
	var handlers []handler
	for selection := range types.NewMethodSet(types.NewPointer(raft.Type())).Methods() {
		method := selection.Obj().(*types.Func)
		params, results := method.Signature().Params(), method.Signature().Results()
		switch {
		case method.Name() == "GetState" && results.Len() > 0:
			r.terms = r.flow.fieldsInto(results.At(0))
		case !method.Exported() || params.Len() != 2 || results.Len() > 0:
		case method.Name() == "Snapshot" && (field{Var: params.At(1)}).isBytes():
			found.snapshots = deliversSnapshots(pkg)
		default:
			if _, ok := params.At(1).Type().Underlying().(*types.Pointer); ok {
				handlers = append(handlers, handler{method, fieldsOf(params.At(0).Type()), fieldsOf(params.At(1).Type())})
			}
		}
	}
	names := r.wireNames(handlers)
	for _, h := range handlers {
		found.calls = append(found.calls, r.callOf(h, cmp.Or(names[h.Name()], h.Name())))
	}
	return found
}

// deliversSnapshots reports whether the messages on Make's last parameter have the fields for a snapshot.
func deliversSnapshots(pkg *types.Package) bool {
	makes, ok := pkg.Scope().Lookup("Make").(*types.Func)
	if !ok {
		return false
	}
	channel, ok := makes.Signature().Params().At(3).Type().Underlying().(*types.Chan)
	return ok && len(where(fieldsOf(channel.Elem()), named[field]("^Snapshot(Valid|Index|)$"))) == 3
}

// wireNames returns the paper's name for each handler that it recognises.
func (r recogniser) wireNames(all []handler) map[string]string {
	names := map[string]string{}
	if called := where(all, r.isCalled); len(called) > 0 {
		all = called
	}
	var votes []handler
	for _, h := range all {
		hasLog, hasBytes := slices.ContainsFunc(h.args, field.isLog), slices.ContainsFunc(h.args, field.isBytes)
		switch {
		case slices.Contains([]string{appendEntries, requestVote, installSnapshot}, h.Name()):
			names[h.Name()] = h.Name()
		case named[handler]("snap")(h) || hasBytes && !hasLog:
			names[h.Name()] = installSnapshot
		case hasLog || named[handler]("heart|beat")(h):
			names[h.Name()] = appendEntries
		case len(where(h.args, field.isInteger)) >= 3: // a term, and the index and the term of the last entry
			votes = append(votes, h)
		}
	}
	answers := func(h handler) bool { return slices.ContainsFunc(h.reply, field.isBool) }
	if h, ok := single(votes, named[handler]("vot|elect"), not(named[handler]("pre")), answers); ok && names[requestVote] == "" {
		names[h.Name()] = requestVote
	}
	return names
}

// isCalled reports whether the package contains the handler's name as ClientEnd.Call takes it.
func (r recogniser) isCalled(h handler) bool {
	for _, file := range r.files {
		for node := range ast.Preorder(file) {
			if text, ok := node.(*ast.BasicLit); ok && strings.Trim(text.Value, "\"`") == "Raft."+h.Name() {
				return true
			}
		}
	}
	return false
}

// callOf finds the fields of a handler that has this name on the wire.
func (r recogniser) callOf(h handler, name string) call {
	c := call{handler: h.Name(), name: name, args: map[string]string{}, reply: map[string]string{}, entry: map[string]string{}}
	r.findTerm(h.args, c.args)
	r.findTerm(h.reply, c.reply)
	switch name {
	case appendEntries:
		c.args["Entries"] = "" // a handler for heartbeats alone has no such field
		if entries, ok := single(where(h.args, field.isLog), named[field]("^Entries$")); ok {
			c.args["Entries"] = entries.path
			r.findTerm(fieldsOf(entries.element()), c.entry)
		}
		findConsent(h.reply, "Success", c.reply)
	case requestVote:
		findConsent(h.reply, "VoteGranted", c.reply)
	}
	return c
}

// findTerm finds the field into which the sender copies its current term.
func (r recogniser) findTerm(fields []field, names map[string]string) {
	getsTerm := func(f field) bool {
		return slices.ContainsFunc(r.flow.fieldsInto(f.Var), func(from *types.Var) bool { return slices.Contains(r.terms, from) })
	}
	isTerm, isOther := named[field]("term"), named[field]("prev|last|conflict|commit|snap|^x")
	byName := func(f field) bool { return isTerm(f) && !isOther(f) }
	candidates := where(fields, func(f field) bool { return f.isInteger() && (getsTerm(f) || byName(f)) })
	if f, ok := single(candidates, named[field]("^Term$"), getsTerm, byName); ok {
		names["Term"] = f.path
	}
}

// findConsent finds the field of a reply that is true if the receiver agrees.
func findConsent(reply []field, name string, names map[string]string) {
	refuses := named[field]("reject|refus|den[iy]|fail|err|conflict|mismatch|stale|outdated|expired|^(No|Un)(?-i:[A-Z]|t[A-Z]|succ)")
	candidates := where(where(reply, field.isBool), not(refuses))
	if f, ok := single(candidates, named[field]("^"+name+"$"), named[field]("succ|(?-i:O)k$|accept|grant|agree")); ok {
		names[name] = f.path
	}
}
