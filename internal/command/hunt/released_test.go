package hunt

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/system/compose"
)

// The release has written 6b66484d.yaml. It lacks the keys that follow from the image.
func TestReleasedTranslation(t *testing.T) {
	now, err := compose.Load([]string{"testdata/compose.yaml"}, compose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	before, _ := now.Marshal()
	got, _ := releasedTranslation(now).Portable().Marshal()
	want, err := os.ReadFile("testdata/6b66484d.yaml")
	if difference := cmp.Diff(string(want), string(got)); err != nil || difference != "" {
		t.Errorf("hunts of that release cannot be continued (%v):\n%s", err, difference)
	}
	if after, _ := now.Marshal(); string(after) != string(before) {
		t.Errorf("the system has changed:\n%s", after)
	}
}
