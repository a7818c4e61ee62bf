package up

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"whitewater/internal/launch"
)

func TestWithDir_NamesTheProgramAsCalled(t *testing.T) {
	original := os.Args[0]
	os.Args[0] = "../tools/h"
	defer func() { os.Args[0] = original }()

	standard, err := filepath.Abs(DefaultDir)
	if err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{standard: "../tools/h down", "/other": "../tools/h down --dir /other"} {
		if got := withDir("down", dir); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAgain_ThroughAShell(t *testing.T) {
	const odd = "it's a  $HOME `x`\n"
	original := os.Args[0]
	os.Args[0] = "/my tools/h"
	defer func() { os.Args[0] = original }()

	line := withDir("down", "/"+odd) + launch.Choices{Variant: launch.Variant{Program: odd, Args: []string{odd}}}.Flags()
	out, err := exec.Command("sh", "-c", `printf '%s|' `+line).Output()
	if want := "/my tools/h|down|--dir|/" + odd + "|--program|" + odd + "|--arg|" + odd + "|"; err != nil || string(out) != want {
		t.Errorf("sh read %s as %q: %v", line, out, err)
	}
}
