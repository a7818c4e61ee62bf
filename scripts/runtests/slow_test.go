package main

import (
	"io"
	"maps"
	"slices"
	"testing"
)

func TestQuickSuites_LeaveEachTestOfASlowPackageToTheFullSuite(t *testing.T) {
	c := newCheckout(t, map[string]string{
		"go.mod":     "module whitewater\n",
		"quick/p.go": "package p\nimport _ \"os/exec\"\n",
		"test/zoo/p_test.go": "package p\nimport \"testing\"\n" +
			"func TestMain(m *testing.M) {}\nfunc TestA(t *testing.T) {}\nfunc TestB(*testing.T) {}\nfunc FuzzC(f *testing.F) {}\nfunc Example() {}\n",
	})
	suites, err := quickSuites(c.dir)
	if err != nil {
		t.Fatal(err)
	}
	results := newTally(io.Discard)
	if err := suites[0].run(nil, results); err != nil {
		t.Fatal(err)
	}
	left := results.skips()
	got := slices.Sorted(slices.Values(left["whitewater/test/zoo"]))
	if want := []string{"Example", "FuzzC", "TestA", "TestB"}; len(left) != 1 || !slices.Equal(got, want) {
		t.Errorf("left %q of %q, want %q", got, slices.Collect(maps.Keys(left)), want)
	}
}
