package terminal

import (
	"strings"
	"testing"
)

func TestTerminal_CountsScenariosButNotTries(t *testing.T) {
	var out strings.Builder
	terminal := NewTerminal(&out, Style{})
	terminal.Planned(60)
	for _, name := range []string{"a", "b", "a", "c"} {
		terminal.Started(name)
	}
	if got := strings.Join(strings.Fields(out.String()), " "); got != "run a 1/60 run b 2/60 run a 1/60 run c 3/60" {
		t.Error(got)
	}
}
