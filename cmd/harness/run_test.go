package main

import (
	"context"
	"os"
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
	_, index, _ := strings.Cut(output.String(), "s; ")
	page, err := os.ReadFile(strings.TrimSpace(index))
	if want := "<pre>../tools/h run steady --seed 7</pre>"; !strings.Contains(string(page), want) {
		t.Errorf("%q is missing on the page of this run (%v):\n%s", want, err, &output)
	}
}
