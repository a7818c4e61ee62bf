package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

// A user must be able to paste a suggested command, even if the harness is not in PATH.
func TestHints_NameTheProgramAsCalled(t *testing.T) {
	original := os.Args[0]
	os.Args[0] = "../tools/h"
	defer func() { os.Args[0] = original }()

	ctx, cancel := context.WithCancel(t.Context())
	cancel() // so that no cluster starts
	var output strings.Builder
	execute(ctx, []string{"run", "steady", "--seed", "7", "--out", t.TempDir(), "--nodes-bin", cmdtest.Bin(t)}, &output, &output)
	if want := "again:  ../tools/h run steady --seed 7\n"; !strings.Contains(output.String(), want) {
		t.Errorf("%q is missing in\n%s", want, &output)
	}

	standard, err := filepath.Abs(defaultUpDir)
	if err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{standard: "../tools/h down", "/other": "../tools/h down --dir /other"} {
		if got := downCommand(dir); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAgain_ThroughAShell(t *testing.T) {
	const odd = "it's a  $HOME `x`\n"
	original := os.Args[0]
	os.Args[0] = "/my tools/h"
	defer func() { os.Args[0] = original }()

	line := withDir("down", "/"+odd) + variant{program: odd, args: []string{odd}}.String()
	out, err := exec.Command("sh", "-c", `printf '%s|' `+line).Output()
	if want := "/my tools/h|down|--dir|/" + odd + "|--program|" + odd + "|--arg|" + odd + "|"; err != nil || string(out) != want {
		t.Errorf("sh read %s as %q: %v", line, out, err)
	}
}
