package terminal

import (
	"strings"
	"testing"
)

func TestTerminal_CountsScenariosButNotTries(t *testing.T) {
	var out strings.Builder
	terminal := NewTerminal(&out, Style{Live: true})
	terminal.Planned(60)
	for _, name := range []string{"a", "b", "a", "c"} {
		out.Reset()
		terminal.Started(name)
	}
	_, screen, _ := strings.Cut(out.String(), "\x1b[J")
	var got []string
	for line := range strings.Lines(screen) {
		got = append(got, strings.Fields(line)[:2]...)
	}
	if strings.Join(got, " ") != "1/60 a 2/60 b 1/60 a 3/60 c" {
		t.Error(got)
	}
}
