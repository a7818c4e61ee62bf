package step

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// printTo appends to a file of the run, and returns its path.
func printTo(t *testing.T, s *stage.Stage, name, text string) string {
	path := s.Folder.Path(name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Error(err)
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err == nil {
		_, err = file.WriteString(text)
	}
	if err := errors.Join(err, file.Close()); err != nil {
		t.Error(err)
	}
	return path
}

func TestAwait_Printed(t *testing.T) {
	const later = 101 * time.Millisecond
	long := strings.Repeat("x", 3*maxLine)
	for _, c := range []struct {
		name, file            string
		old, marked, awaiting string // printed before the mark, after it, and during the wait
		want                  string
	}{
		{"before the mark", "n2/stdout.log", "term 1\n", "other\n", "other\n", ""},
		{"before the wait", "n2/stdout.log", "", "term 1\n", "", "n2"},
		{"during the wait", "n1/stderr.log", "term 1\n", "", "term 2\r\n", "n1"},
		{"a further process", "n2/sentinel.stderr.log", "", "", "term 1\n", "n2"},
		{"in three parts", "n2/stdout.log", long + "\nte", "rm", " 1\n", "n2"},
		{"the mark begins no line", "n2/stdout.log", "no ", "term 1\n", "", ""},
		{"not ended", "n2/stdout.log", "", "term 1", "", ""},
		{"after a long line", "n2/stdout.log", "", "", long + "\nterm 1\n", "n2"},
		{"the end of a long line", "n2/stdout.log", "", long + "term 1\n", "", ""},
		{"another node", "n3/stdout.log", "", "term 1\n", "", ""},
		{"another file", "n2/events.jsonl", "", "term 1\n", "", ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &stage.Stage{Folder: &runfolder.Folder{Dir: t.TempDir()}}
			s.Mark.Printed = map[string]int64{printTo(t, s, c.file, c.old): int64(len(c.old))}
			printTo(t, s, c.file, c.marked)
			defer time.AfterFunc(later, func() { printTo(t, s, c.file, c.awaiting) }).Stop()
			began := time.Now()
			got, err := Printed{selector.Of("any"), `^term \d$`}.await(t.Context(), s, []string{"n1", "n2"}, 2*later)
			if c.want != "" && (got != c.want || err != nil || time.Since(began) > later+poll) {
				t.Errorf("%s: got %q after %v (%v), want %s", c.name, got, time.Since(began), err, c.want)
			}
			if late, ok := errors.AsType[*stage.Late](err); c.want == "" && (!ok || late.MustHappen) {
				t.Errorf("%s: got %q (%v), want a time-out that is no failure", c.name, got, err)
			}
		})
	}
}

func TestAwait_PrintedEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stage.Stage{Folder: &runfolder.Folder{Dir: t.TempDir()}}
		printTo(t, s, "n1/stdout.log", "other\n")
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Millisecond, cancel)
		began := time.Now()
		_, err := Printed{selector.Of("n1"), "term"}.await(ctx, s, []string{"n1"}, time.Minute)
		if !errors.Is(err, context.Canceled) || time.Since(began) != time.Millisecond {
			t.Errorf("returned %v after %v", err, time.Since(began))
		}
	})
}

func TestMatchesOnce(t *testing.T) {
	for text, want := range map[string]bool{"": false, "loading\nup\r\n": true, "up\nup\n": false} {
		if got := matchesOnce(strings.NewReader(text), regexp.MustCompile("^up$")); got != want {
			t.Errorf("%q: got %v", text, got)
		}
	}
}
