package shell

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
	"unicode"
)

func TestJoin_ThroughShells(t *testing.T) {
	words := []string{"", "a b", "a  b", "it's", `"$HOME"`, "`id`", "$(id)", "~", "*", "#x", "{a,b}", "a\\", "=ls", "!!", "ü", "-\t%s", "a\nb\n\n", "\n", "\xff1"}
	for b := 1; b < 256; b++ {
		words = append(words, string([]byte{'x', byte(b), '7'}))
	}
	line := Join(words...)
	if strings.Contains(line, "  ") || strings.ContainsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }) {
		t.Errorf("a terminal or a page would change %q", line)
	}
	for _, sh := range []string{"sh", "bash"} {
		if _, err := exec.LookPath(sh); err != nil {
			continue
		}
		out, err := exec.Command(sh, "-c", `printf '%s\0' `+line).Output()
		if got := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"); err != nil || !slices.Equal(got, words) {
			t.Errorf("%s read %q: %v", sh, got, err)
		}
	}
	if got, want := Join("bin/harness", "--set", "a=1,2"), "bin/harness --set a=1,2"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}
