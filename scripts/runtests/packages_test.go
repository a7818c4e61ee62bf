package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestTestFunctions_AreAllThatGoTestRuns(t *testing.T) {
	dir := t.TempDir()
	source := "package p\nfunc TestMain(m *testing.M) {}\nfunc TestA(*testing.T) {}\nfunc FuzzB(f *testing.F) {}\nfunc Example() {}\n"
	if err := os.WriteFile(filepath.Join(dir, "p_test.go"), []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	got, err := testFunctions(dir)
	if want := []string{"TestA", "FuzzB", "Example"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("%q (%v), want %q", got, err, want)
	}
}
