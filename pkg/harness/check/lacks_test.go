package check_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check/checktest"
	"whitewater/internal/system"
	"whitewater/pkg/harness/check"
)

// A check that the system makes impossible names a key that system files have.
func TestNotObserved_NamesTheMissingKey(t *testing.T) {
	keys := yamlfile.Keys(reflect.TypeFor[system.System]())
	for _, c := range check.All() {
		if c.From == check.Clients || c.From == 0 {
			continue // every system has clients
		}
		f := c.Judge(t.Context(), &check.Run{Missing: c.From})
		if f.Verdict != check.NotObserved || !slices.Contains(keys, f.Lacks) || !strings.HasSuffix(f.Summary, "the system file has no key "+f.Lacks) {
			t.Errorf("%s, lacks %q", checktest.Show(f), f.Lacks)
		}
	}
}
