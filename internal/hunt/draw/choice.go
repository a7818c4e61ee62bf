package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// Kinds returns all kinds of faults that a plan can have, in order.
func Kinds() (kinds []string) {
	for _, m := range moves() {
		if m.fault != "" {
			kinds = append(kinds, m.fault)
		}
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// companion returns the kind without which a plan cannot have another, or "".
func companion(kind string) (other string) {
	for _, m := range moves() {
		if m.fault == kind {
			other = cmp.Or(other, m.Companion)
		}
	}
	return other
}

// Choose turns names of kinds into [Drawer.Without]. A name chooses a kind, and a name after a minus sign excludes it.
func Choose(names []string) (without []string, err error) {
	var chosen, excluded []string
	for _, name := range names {
		kind, minus := strings.CutPrefix(strings.TrimSpace(name), "-")
		switch {
		case minus && kind == string(request.Forget): // the one action at a request that many sound systems take long to notice
			without = append(without, kind)
		case !slices.Contains(Kinds(), kind):
			return nil, fmt.Errorf("unknown kind of fault %q: choose from %s; write -KIND to exclude one", kind, strings.Join(Kinds(), ", "))
		case minus:
			excluded = append(excluded, kind)
		default:
			chosen = append(chosen, kind, companion(kind))
		}
	}
	for _, kind := range Kinds() {
		if len(chosen) > 0 && !slices.Contains(chosen, kind) || slices.Contains(excluded, kind) || slices.Contains(excluded, companion(kind)) {
			without = append(without, kind)
		}
	}
	return without, nil
}

func (d Drawer) allows(kind string) bool { return !slices.Contains(d.Without, kind) }
