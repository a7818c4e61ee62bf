package assertion

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestFollower_LosesNoFalseAssertion(t *testing.T) {
	const broken = `{"antithesis_assert":{"id":"paid","assert_type":"always","hit":true,"must_hit":true,"condition":false}}` + "\n"
	held := strings.Replace(broken, "false", "true ", 1)
	for name, c := range map[string]struct {
		then                  string
		inTime, saved, missed bool
	}{
		"emptied":            {"", true, true, true},
		"of the same size":   {held, true, true, false},
		"longer":             {held + held, true, true, false},
		"continued":          {broken + held, true, false, false},
		"faster than a look": {held, false, false, true},
	} {
		run, dates := t.TempDir(), 0
		f := newFollower(run, func() int64 { return time.Now().UnixNano() }, func(string, int64, int64) { dates++ })
		look := func() {
			paths, complete := f.changes.await(0)
			if !complete {
				t.Skip("no inotify")
			}
			f.lookAt(paths)
		}
		write := func(text string) {
			if err := os.WriteFile(filepath.Join(run, "n1/assertions/main", sdkFile), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := Prepare(filepath.Join(run, "n1"), "/", "main"); err != nil {
			t.Fatal(err)
		}
		look()
		if write(broken); c.inTime {
			if look(); dates != 1 {
				t.Errorf("%s: the record was not dated at once", name)
			}
		}
		write(c.then)
		missed, err := f.finish()
		saved, _ := os.ReadFile(filepath.Join(run, SavedFile))
		if err != nil || (missed != "") != c.missed || strings.Contains(string(saved), `"True":false`) != c.saved {
			t.Errorf("%s: missed %q, saved %s, %v", name, missed, saved, err)
		}
	}
}
