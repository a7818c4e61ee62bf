package symbols

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Named returns the functions with a name. If there is none, the name may lack its first parts and its brackets: Log.Append stands for
// example.org/wal.(*Log).Append.
func Named(all []Function, name string) (found []*Function) {
	for i := range all {
		if all[i].Name == name {
			found = append(found, &all[i])
		}
	}
	if len(found) > 0 {
		return found
	}
	wanted := parts(name)
	for i := 0; i < len(all) && len(wanted) > 0; i++ {
		if strings.Contains(all[i].Name, wanted[len(wanted)-1]) && slices.Equal(last(all[i].Name, len(wanted)), wanted) {
			found = append(found, &all[i])
		}
	}
	return found
}

func parts(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("/.:()*<>[]", r) })
}

func last(name string, n int) []string {
	all := parts(name)
	return all[max(0, len(all)-n):]
}

// Similar returns up to three names that somebody may have meant, the most likely first.
func Similar(all []Function, name string) []string {
	n, scores := len(parts(name)), map[string]float64{}
	text := func(name string, n int) string { return " " + strings.ToLower(strings.Join(last(name, n), ".")) + " " }
	short, whole := text(name, 1), text(name, n)
	for _, f := range all {
		if score := likeness(short, text(f.Name, 1)); score >= 0.5 {
			scores[f.Name] = score + likeness(whole, text(f.Name, n))
		}
	}
	best := slices.SortedFunc(maps.Keys(scores), func(a, b string) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })
	return best[:min(3, len(best))]
}

// likeness returns the share of pairs of letters that two texts have in common.
func likeness(a, b string) float64 {
	common := 0
	for i := range len(a) - 1 {
		if strings.Contains(b, a[i:i+2]) {
			common++
		}
	}
	return float64(common) / float64(max(len(a), len(b))-1)
}
