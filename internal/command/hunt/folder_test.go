package hunt

import (
	"cmp"
	"os"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/launch"
	"whitewater/internal/system"
)

func writeFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// openIn opens the folder "list" as the command "checklist" does for the compose file in the working folder.
func openIn(t *testing.T, suite string, derive func(*system.System)) (*campaignfolder.Folder, error) {
	t.Helper()
	f := Checklist()
	f.Flags = pflag.NewFlagSet("", pflag.PanicOnError)
	_ = f.Flags.Parse([]string{"."})
	f.Dir, f.Shard, f.Suite = "list", "1/1", suite
	f.launcher = &launch.Launcher{}
	sys, err := f.FindSystem(".")
	err = cmp.Or(err, f.Apply(sys))
	if err != nil {
		t.Fatal(err)
	}
	for _, keys := range sys.Images() {
		keys.Pinned = &system.Pinned{ID: "1"}
	}
	derive(sys)
	f.launcher.System = sys
	return f.openFolder(repertoire.Repertoire{System: sys}, ".")
}

func TestOpenFolder_KnowsAHuntByItsFilesAndFlags(t *testing.T) {
	for name, c := range map[string]struct {
		changes                 map[string]string
		suite                   string
		isSameHarness, isItsOwn bool
	}{
		"another harness":      {isItsOwn: true},
		"the same harness":     {isSameHarness: true},
		"another flag":         {suite: " -x"},
		"another compose file": {changes: map[string]string{"compose.yaml": "include: [db.yaml]\nservices: {api: {image: b}}"}},
		"an included file":     {changes: map[string]string{"db.yaml": "services: {db: {image: b}}"}},
		"a file of variables":  {changes: map[string]string{"db.env": "A=2"}},
		"the file .env":        {changes: map[string]string{".env": "B=2"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeFiles(t, map[string]string{
				"compose.yaml": "include: [db.yaml]\nservices: {api: {image: a}}", "db.yaml": "services:\n  db:\n    image: a\n    env_file: db.env",
				"db.env": "A=1", ".env": "B=1",
			})
			begun, err := openIn(t, "true", func(*system.System) {})
			if err == nil && !c.isSameHarness {
				err = begun.Update(func(m *campaignfolder.Manifest) { m.Harness = "an earlier one" })
			}
			if err != nil {
				t.Fatal(err)
			}
			writeFiles(t, c.changes)
			_, err = openIn(t, "true"+c.suite, func(sys *system.System) { sys.Roles[0].Container.User = "derived" })
			if isRefused := err != nil && strings.Contains(err.Error(), "has another checklist"); isRefused == c.isItsOwn || (c.isItsOwn && err != nil) {
				t.Errorf("the folder opens with %v", err)
			}
		})
	}
}

func TestOpenFolder_RefusesAChangedFileThatOnlyTheLoaderFinds(t *testing.T) {
	const before, after = "services: {db: {image: a, command: one}}", "services: {db: {image: a, command: two}}"
	for name, c := range map[string]struct {
		files   map[string]string
		changed string
	}{
		"a variable":     {map[string]string{"compose.yaml": "include: ['${PART}.yaml']", ".env": "PART=db"}, "db.yaml"},
		"a space":        {map[string]string{"compose.yaml": "include: ['my db.yaml']"}, "my db.yaml"},
		"COMPOSE_FILE":   {map[string]string{"compose.yaml": before, ".env": "COMPOSE_FILE=db.yaml"}, "db.yaml"},
		"a folder above": {nil, "../compose.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeFiles(t, c.files)
			writeFiles(t, map[string]string{c.changed: before})
			begun, err := openIn(t, "true", func(*system.System) {})
			if err == nil {
				err = begun.Update(func(m *campaignfolder.Manifest) { m.Harness = "an earlier one" })
			}
			if err != nil {
				t.Fatal(err)
			}
			writeFiles(t, map[string]string{c.changed: after})
			_, err = openIn(t, "true", func(*system.System) {})
			if err == nil || !strings.Contains(err.Error(), "has another checklist") {
				t.Errorf("the folder opens with %v", err)
			}
		})
	}
}

func TestSource_StaysAsFoldersHaveIt(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{"compose.yaml": "services: {api: {image: a}}"})
	folder, err := openIn(t, "true", func(*system.System) {})
	if err != nil || folder.Manifest.Source != "04364d2d5497ec9761391701178667457248d4ea97a9badf789fcd725358030f" {
		t.Errorf("hunts of earlier releases cannot be continued: %+v, %v", folder, err)
	}
}
