package judge

import (
	"slices"
	"testing"
)

func TestHostExcuses_AreInTheTable(t *testing.T) {
	for _, name := range hostExcuses() {
		if !slices.ContainsFunc(Excuses(), func(x Excuse) bool { return x.Name == name }) {
			t.Errorf("no excuse is called %s", name)
		}
	}
}
