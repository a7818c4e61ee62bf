package novelty

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/base/phrase"
	"whitewater/internal/runfolder"
	"whitewater/internal/runfolder/runfoldertest"
)

func linesOf(t *testing.T, files map[string]string) map[string]int {
	folder := &runfolder.Folder{Dir: t.TempDir()}
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(folder.Path(name)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(folder.Path(name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	counts, err := Lines(folder)
	if err != nil {
		t.Fatal(err)
	}
	return counts
}

func TestLines(t *testing.T) {
	got := linesOf(t, map[string]string{
		"n1/stdout.log":          "term 1\n\n12:00\nterm 2\nincomple",
		"n2/sentinel.stderr.log": "long " + strings.Repeat("1", 3*phrase.MaxLine) + " end\nterm 3\n",
		"n3/stdout.log":          strings.Repeat("1", maxFile) + "\nbeyond the limit\n",
		"n1/events.jsonl":        "no output\n",
		"proxy/stderr.log":       "no node\n",
	})
	if want := map[string]int{"term *": 3, "long *": 1}; !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestLines_KeepsTheFirstKinds(t *testing.T) {
	var text strings.Builder
	for i := range 26 * 26 * 4 {
		text.WriteString(string([]byte{'x', byte('a' + i%26), byte('a' + i/26%26), byte('a' + i/26/26), '\n'}))
	}
	if got := linesOf(t, map[string]string{"n1/stdout.log": text.String() + "xaaa\n"}); len(got) != maxKinds || got["xaaa"] != 2 {
		t.Errorf("%d kinds, and the first %d times", len(got), got["xaaa"])
	}
}

func TestLines_OfStoredRuns(t *testing.T) {
	for _, run := range runfoldertest.Runs() {
		if run.Name != "e5366d0a-etcd" {
			continue
		}
		counts, err := Lines(&runfolder.Folder{Dir: run.Unpack(t)})
		if err != nil || counts["* INFO: * became leader at term *"] == 0 || len(counts) > 150 {
			t.Errorf("%d kinds (%v): %v", len(counts), err, counts)
		}
		return
	}
	t.Error("no stored run of etcd")
}
