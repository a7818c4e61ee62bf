package hunt

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/system"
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

// The release has written bee8d125.yaml. Its hunts continue without help while today's translation is the same.
func TestTranslationOfNewestRelease(t *testing.T) {
	now, err := compose.Load([]string{"testdata/compose.yaml"}, compose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	got, err := now.Portable().Marshal()
	if err != nil {
		t.Fatal(err)
	}
	want, err := os.ReadFile("testdata/bee8d125.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if difference := cmp.Diff(string(want), string(got)); difference != "" {
		t.Errorf("hunts of that release cannot be continued: undo this difference in beganInRelease, and here:\n%s", difference)
	}
}

func TestWithoutMemLimits(t *testing.T) {
	file := filepath.Join(t.TempDir(), "compose.yaml")
	load := func(keys string) *system.System {
		if err := os.WriteFile(file, []byte("services: {a: {image: a, "+keys+"}}"), 0o644); err != nil {
			t.Fatal(err)
		}
		sys, err := compose.Load([]string{file}, compose.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return sys
	}
	want, _ := load("").Portable().Marshal()
	for _, keys := range []string{"mem_limit: 64m", "deploy: {resources: {limits: {memory: 64M}}}"} {
		now := load(keys)
		got, _ := withoutMemLimits(now).Portable().Marshal()
		if string(got) != string(want) || now.Roles[0].MemLimit != 64<<20 {
			t.Errorf("%s: the limit is %d, and the release had:\n%s", keys, now.Roles[0].MemLimit, got)
		}
	}
}

func TestWithJobsByName(t *testing.T) {
	file := filepath.Join(t.TempDir(), "compose.yaml")
	text := `services: {migrate: {image: a}, once: {image: a, restart: "no"}, worker: {image: a}, setup: {image: a, tty: true}}`
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	now, err := compose.Load([]string{file}, compose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]time.Duration{"migrate": 2 * time.Minute, "once": 30 * time.Second, "worker": 10 * time.Second, "setup": 0}
	for _, r := range withJobsByName(now).Roles {
		if time.Duration(r.EndWithin) != want[r.Name] || r.PresumedEnd {
			t.Errorf("%s: end_within is %v, and presumed_end %v", r.Name, r.EndWithin, r.PresumedEnd)
		}
	}
}

func TestWithoutStartIntervalsOfImages(t *testing.T) {
	keys := system.Container{Image: "a", Pinned: &system.Pinned{Healthcheck: &system.Healthcheck{StartInterval: 1}}}
	then := withoutStartIntervalsOfImages(&system.System{Roles: system.Roles{{Container: keys}}})
	if then.Roles[0].Pinned.Healthcheck.StartInterval != 0 || keys.Pinned.Healthcheck.StartInterval != 1 {
		t.Error("only the copy must lose the interval")
	}
}

func TestWithoutUncheckedJobs(t *testing.T) {
	for check, isJob := range map[string]bool{"disable: true": true, "test: [NONE]": true, "test: [CMD, ping]": false} {
		file := filepath.Join(t.TempDir(), "compose.yaml")
		if err := os.WriteFile(file, []byte("services: {setup: {image: a, healthcheck: {"+check+"}}}"), 0o644); err != nil {
			t.Fatal(err)
		}
		now, err := compose.Load([]string{file}, compose.Options{})
		if err != nil {
			t.Fatal(err)
		}
		then := withoutUncheckedJobs(now).Roles[0]
		if now.Roles[0].MayEnd != isJob || then.MayEnd || then.PresumedEnd || then.EndWithin != 0 {
			t.Errorf("%s: it is %+v, and was %+v", check, now.Roles[0], then)
		}
	}
}
