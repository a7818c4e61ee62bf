package view

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/runfolder/runfoldertest"
)

func TestEnds(t *testing.T) {
	var text strings.Builder
	text.WriteString(strings.Repeat("x", 3<<20) + "\n")
	for i := 1; i < 7000; i++ {
		fmt.Fprintln(&text, i)
	}
	lines, left, err := ends(strings.NewReader(text.String()), 0)
	if err != nil || left != 4000 || len(lines[0].text) != maxLineBytes {
		t.Fatalf("%d lines are left out: %v", left, err)
	}
	for i, want := range map[int]string{1: "1", 499: "499", 500: "4500", 2999: "6999"} {
		if lines[i].text != want {
			t.Errorf("line %d is %s, want %s", i, lines[i].text, want)
		}
	}
}

func TestSample_IsEven(t *testing.T) {
	s := sample{every: 1}
	for id := range 2*maxOperations + 9 {
		s.add(Operation{ID: id})
	}
	for i, op := range s.kept {
		if s.every != 4 || op.ID != 4*i {
			t.Fatalf("operation %d is at %d in a sample of 1 in %d", op.ID, i, s.every)
		}
	}
}

func TestRead_StandardOutput(t *testing.T) {
	dir := runfoldertest.Runs()[2].Unpack(t)
	if err := os.WriteFile(filepath.Join(dir, "n2", "stdout.log"), []byte("7:M 01 Dec 2026 10:00:00.125 # cannot sync\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(run.Logs, func(l Line) bool { return l.From == "n2" && l.Text == "# cannot sync" }) {
		t.Error("the line is not in the logs")
	}
}
