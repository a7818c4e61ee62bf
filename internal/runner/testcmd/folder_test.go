package testcmd

import (
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/runfolder"
)

// folderOf writes executables. "files" has their paths and their texts in turn.
func folderOf(t *testing.T, files ...string) string {
	t.Helper()
	dir := t.TempDir()
	for file := range slices.Chunk(files, 2) {
		path := filepath.Join(dir, file[0])
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(file[1]), 0o755)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

const sh = "#!/bin/sh\n"

func TestRead_TemplatesAndHelpers(t *testing.T) {
	dir := folderOf(t, "anytime_a", sh, "helper_x", "", "finaly_typo", sh, "finally_a~", "", "helper_lib/first_no", sh, ".git/first_no", sh,
		"orders/first_a.py", sh, "orders/deep/first_no", sh, "empty/helper_y", sh)
	if err := os.Symlink("../anytime_a", filepath.Join(dir, "orders/finally_link")); err != nil {
		t.Fatal(err)
	}
	f, err := Read(dir)
	var found []string
	for _, template := range f.Templates {
		for _, c := range template.Commands {
			found = append(found, c.String())
		}
	}
	if want := []string{"anytime_a", "orders/finally_link", "orders/first_a.py"}; err != nil || !slices.Equal(found, want) {
		t.Errorf("found %v (%v), want %v", found, err, want)
	}
	if !slices.Equal(f.Names(), []string{Top, "orders"}) || !slices.Equal(f.Ignored, []string{"finaly_typo"}) {
		t.Errorf("templates %v, ignored %v", f.Names(), f.Ignored)
	}
	if _, err := f.Template("other", nil); err == nil || !strings.Contains(err.Error(), "choose from ., orders") {
		t.Errorf("an unknown template: %v", err)
	}
}

func TestRead_SaysWhatToCorrect(t *testing.T) {
	plain := folderOf(t, "first_a", sh)
	dangling := t.TempDir()
	if err := errors.Join(os.Chmod(filepath.Join(plain, "first_a"), 0o644), os.Symlink("gone", filepath.Join(dangling, "first_a"))); err != nil {
		t.Fatal(err)
	}
	for want, dir := range map[string]string{
		"there is no folder":   filepath.Join(t.TempDir(), "none"),
		"has no test command":  folderOf(t, "helper_a", sh),
		"chmod +x":             plain,
		"correct the link":     dangling,
		"names no interpreter": folderOf(t, "a/first_a", "true\n"),
		"CRLF":                 folderOf(t, "first_a", "#!/bin/sh\r\ntrue\r\n"),
		"byte order mark":      folderOf(t, "first_a", "\uFEFF"+sh),
	} {
		if _, err := Read(dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestChoose_FollowsTheConvention(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var template Template
		for _, kind := range rapid.SliceOf(rapid.SampledFrom(runfolder.CommandKinds())).Draw(t, "kinds") {
			template.Commands = append(template.Commands, Command{Command: runfolder.Command{Kind: kind}})
		}
		oneLast := rapid.Bool().Draw(t, "oneLast")
		chosen := template.Choose(rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)), oneLast)
		has := func(kinds ...runfolder.CommandKind) int { return len(ofKind(template.Commands, kinds...)) }
		got := func(kinds ...runfolder.CommandKind) int { return len(ofKind(chosen, kinds...)) }
		repeated, last := []runfolder.CommandKind{runfolder.ParallelDriver, runfolder.SerialDriver}, has(runfolder.Eventually, runfolder.Finally)
		if oneLast {
			last = min(1, last)
		}
		alone := got(runfolder.SingletonDriver) == 1 && got(repeated...) == 0
		together := got(runfolder.SingletonDriver) == 0 && got(repeated...) == has(repeated...) && (has(repeated...) > 0 || has(runfolder.SingletonDriver) == 0)
		if !alone && !together || got(runfolder.First) != min(1, has(runfolder.First)) || got(runfolder.Anytime) != has(runfolder.Anytime) ||
			got(runfolder.Eventually, runfolder.Finally) != last {
			t.Fatalf("chosen: %v", chosen)
		}
	})
}
