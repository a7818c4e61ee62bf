package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/system"
)

// released returns the lines of names.txt that begin with a kind, without that word.
func released(t *testing.T, kind string) []string {
	t.Helper()
	text, err := os.ReadFile("names.txt")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for line := range strings.Lines(string(text)) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), kind+" "); ok {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		t.Fatalf("names.txt has no line that begins with %q", kind)
	}
	return names
}

func gone(t *testing.T, kind, name string) {
	t.Helper()
	t.Errorf("%s %s is gone, but a release had it: bring it back", kind, name)
}

// TestCommandsAndFlags looks for each command in the help of its parent, and for each flag in the help of its command.
func TestCommandsAndFlags(t *testing.T) {
	bin, helps := cmdtest.Bin(t), map[string]string{}
	help := func(words []string) string {
		key := strings.Join(words, " ")
		if _, ok := helps[key]; !ok {
			output, _ := exec.Command(filepath.Join(bin, words[0]), slices.Concat(words[1:], []string{"--help"})...).CombinedOutput()
			helps[key] = string(output)
		}
		return helps[key]
	}
	for _, command := range released(t, "command") {
		words := strings.Fields(command)
		parent := words[:min(2, len(words)-1)] // chaosproxy ctl lists its commands of two words
		listed := regexp.MustCompile(`(?m)^ +(` + words[0] + ` )?` + strings.Join(words[len(parent):], " ") + `( |,|$)`)
		if !listed.MatchString(help(parent)) {
			gone(t, "command", command)
		}
	}
	for _, flag := range released(t, "flag") {
		words := strings.Fields(flag)
		last := len(words) - 1
		if !regexp.MustCompile(`(?m)^ +(-\w, )?` + words[last] + `[ ,[\n]`).MatchString(help(words[:last])) {
			gone(t, "flag", flag)
		}
	}
}

// TestKeys parses a file that has only one key. Other mistakes are expected in such a file, but the key must not be unknown.
func TestKeys(t *testing.T) {
	parsers := map[string]func(text string) error{
		"scenario": func(text string) error { _, err := scenario.Parse("x.yaml", []byte(text)); return err },
		"system":   func(text string) error { _, err := system.Parse("x.yaml", []byte(text)); return err },
	}
	for kind, parse := range parsers {
		unknown := func(parents []string, key string) bool {
			err := parse(fileWith(parents, key))
			return err != nil && strings.Contains(err.Error(), `unknown key "`+key+`"`)
		}
		for _, name := range released(t, kind) {
			path := strings.Split(name, ".")
			parents, key := path[:len(path)-1], path[len(path)-1]
			if unknown(parents, key) {
				gone(t, kind+" key", name)
			} else if !unknown(parents, "no_such_key") {
				t.Errorf("cannot check %s key %s: the parser reports no unknown key in that place", kind, name)
			}
		}
	}
}

// fileWith returns YAML with a key below its parents. The parent [] is a list, and * is a key that users choose.
func fileWith(parents []string, key string) string {
	text := "{" + key + ": null}"
	for _, parent := range slices.Backward(parents) {
		switch parent {
		case "[]":
			text = "[" + text + "]"
		case "*":
			text = "{x: " + text + "}"
		default:
			text = "{" + parent + ": " + text + "}"
		}
	}
	return text
}
