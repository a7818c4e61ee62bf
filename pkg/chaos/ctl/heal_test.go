package ctl

import (
	"strings"
	"testing"
)

func TestHeal_TakesANode(t *testing.T) {
	url := serve(t)
	passMessage(t, url)
	for _, step := range [][2]string{
		{"isolate n1", "cuts"},
		{"isolate n2", "cuts"},
		{"heal n3", `partition not found: n3; give one of ["n1/n2" "n2/n1"], or --all`},
		{"isolate n2 --name again", "cuts"},
		{"heal n2", "several partitions isolate n2"},
		{"heal again", "Healed partition 'again'"},
		{"heal n2", "Healed partition 'n2/n1'"},
		{"heal n2", "Healed partition 'n1/n2'"},
		{"heal n2", "partition not found"},
	} {
		var said strings.Builder
		Run(t.Context(), words(step[0]+" --host "+url), Environment{Getenv: func(string) string { return "" }, Stdout: &said, Stderr: &said})
		if !strings.Contains(said.String(), step[1]) {
			t.Fatalf("%s: got %q, want %q", step[0], said.String(), step[1])
		}
	}
}
