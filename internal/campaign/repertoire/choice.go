package repertoire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

// Kinds returns all kinds of faults that a plan can have, in order.
func Kinds() (kinds []string) {
	for _, m := range moves() {
		kinds = append(kinds, m.Fault)
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// companion returns the kind without which a plan cannot have another, or "".
func companion(kind string) (other string) {
	for _, m := range moves() {
		if m.Fault == kind {
			other = cmp.Or(other, m.Companion)
		}
	}
	return other
}

func isAction(name string) bool { return slices.Contains(request.Actions(), request.Action(name)) }

// Choices lists all names that [Choose] takes.
func Choices() string {
	var actions []string
	for _, a := range request.Actions() {
		actions = append(actions, string(a))
	}
	return strings.Join(Kinds(), ", ") + "; at requests: " + strings.Join(actions, ", ")
}

// cutSign returns a name without its plus or minus sign, and that sign.
func cutSign(text string) (name, sign string) {
	text = strings.TrimSpace(text)
	if strings.HasPrefix(text, "+") || strings.HasPrefix(text, "-") {
		return text[1:], text[:1]
	}
	return text, ""
}

// KindNeededBy returns the kind that plans must be able to have for a name of [Choose]; "" if the name excludes something.
func KindNeededBy(text string) string {
	name, sign := cutSign(text)
	switch {
	case sign == "-":
		return ""
	case isAction(name):
		return check.FaultRequest
	}
	return name
}

// Choose turns names of kinds and of actions at requests into [Repertoire.Without]. If a name has no sign, plans have only what is named.
// A plus sign adds something to the usual faults, and a minus sign excludes it.
func Choose(names []string) (without []string, err error) {
	var chosen, excluded []string
	isLimited, hasAllActions := false, false
	for _, text := range names {
		name, sign := cutSign(text)
		switch {
		case !slices.Contains(Kinds(), name) && !isAction(name):
			return nil, fmt.Errorf("unknown kind of fault %q", name)
		case sign == "-":
			excluded = append(excluded, name)
		default:
			chosen = append(chosen, name, KindNeededBy(name), companion(name))
			isLimited = isLimited || sign == ""
			hasAllActions = hasAllActions || name == check.FaultRequest
		}
	}
	for _, kind := range Kinds() {
		isOmitted := isLimited && !slices.Contains(chosen, kind)
		if isOmitted || slices.Contains(excluded, kind) || slices.Contains(excluded, companion(kind)) {
			without = append(without, kind)
		}
	}
	limitsActions := isLimited && !hasAllActions && slices.ContainsFunc(chosen, isAction)
	for _, a := range request.Actions() {
		isOmitted := limitsActions && !slices.Contains(chosen, string(a))
		if isOmitted || slices.Contains(excluded, string(a)) {
			without = append(without, string(a))
		}
	}
	return without, nil
}

// Named returns those of the names of [Choose] that exclude nothing, without their signs.
func Named(names []string) (named []string) {
	for _, text := range names {
		if name, sign := cutSign(text); sign != "-" {
			named = append(named, name)
		}
	}
	return named
}

// Asked turns the names of [Choose] into [Repertoire.Asked].
func Asked(names []string) (asked []request.Action) {
	for _, name := range Named(names) {
		if isAction(name) {
			asked = append(asked, request.Action(name))
		}
	}
	return asked
}

// Allows reports whether the user has left a kind of fault or an action in, and the system must survive it.
func (r Repertoire) Allows(kind string) bool {
	return !slices.Contains(r.Without, kind) && r.Unfair[kind] == ""
}

func (r Repertoire) isAsked(a request.Action) bool { return slices.Contains(r.Asked, a) }

// Draws reports whether plans may have an action at any request.
func (r Repertoire) Draws(a request.Action) bool {
	switch {
	case !r.Allows(string(a)):
		return false
	case r.isAsked(a):
		return true
	case a == request.Forget: // Linux needs a quarter of an hour to notice, and many sound clients leave it to Linux
		return r.Skips()
	case a.Kills():
		return r.Allows(check.FaultKill)
	case a.Halts():
		return r.Allows(check.FaultPause)
	}
	return true
}
