package main

import (
	"io"
	"path/filepath"
	"slices"
	"testing"
)

func TestSkips_SelectWhatTheQuickSuiteLeftOut(t *testing.T) {
	results := newTally(io.Discard)
	for id, ended := range map[testID]outcome{
		{"whitewater/pkg/a", "TestWhole"}:      passed,
		{"whitewater/pkg/b", "TestPartly"}:     passed,
		{"whitewater/pkg/b", "TestPartly/one"}: skipped,
		{"whitewater/pkg/b", "TestPartly/two"}: skipped,
		{"whitewater/test/c", "TestSlow"}:      skipped,
	} {
		results.record(id, result{outcome: ended})
	}
	path := filepath.Join(t.TempDir(), "skips.json")
	if err := results.skips().write(path); err != nil {
		t.Fatal(err)
	}
	read, err := readSkips(path)
	want := []string{"-run", "^(TestPartly|TestSlow)$", "whitewater/test/c", "whitewater/pkg/b"}
	if got := read.selection(); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}
