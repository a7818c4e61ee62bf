package main

import (
	"fmt"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// checkAdditions returns an error if the harness has a new public name that the list does not allow.
func checkAdditions(old, now *types.Package, list string) error {
	allowed := strings.Split(list, "\n")
	var names []string
	for _, change := range apidiff.Changes(old, now).Changes {
		name, isNew := strings.CutSuffix(plain(change.Message), ": added")
		ofHarness := strings.Contains(name, "pkg/harness/") || strings.Contains(name, "internal/")
		if isNew && ofHarness && !slices.Contains(allowed, name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return fmt.Errorf("programs could use these new names; hide them, or list them in scripts/apicheck/added.txt:\n\t%s", strings.Join(names, "\n\t"))
}
