package main

import (
	"slices"
	"testing"
)

func TestDeeperPackages(t *testing.T) {
	t.Chdir("../..")
	deeper, err := deeperPackages()
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"cmd/harness": true, "deploy": true, "internal/check/lock": true, "internal/base/yamlfile": false} {
		if slices.Contains(deeper, "whitewater/"+name) != want {
			t.Errorf("%s runs again: %v, in %v", name, !want, deeper)
		}
	}
	t.Log(len(deeper), "packages run again")
}
