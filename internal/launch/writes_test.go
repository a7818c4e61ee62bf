package launch

import (
	"os"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/judge"
	"whitewater/internal/network/request"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/runfolder/runfoldertest"
)

// runWithDoubledWrite returns the folder of a pass, in which the first request is said to have been committed twice.
func runWithDoubledWrite(t *testing.T) string {
	t.Helper()
	dir := runfoldertest.Run{Name: "d6864e3f-suite"}.Unpack(t)
	folder, err := runfolder.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	var refs []writelog.Ref
	err = folder.EachRequest(func(r request.Record) {
		refs = append(refs, writelog.Ref{From: r.From, To: r.To, Name: r.Name, Sent: r.Sent})
	})
	if err != nil {
		t.Fatal(err)
	}
	repeat := writelog.Repeat{Client: refs[0], First: refs[1], Second: refs[2]}
	insert := writelog.Insert{To: "db", Name: "INSERT INTO bills", Calm: writelog.Counts{Once: 2}, Repeats: []writelog.Repeat{repeat}}
	if err := folder.WriteJSON(runfolder.WritesFile, writelog.Record{Inserts: []writelog.Insert{insert}}); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestWriteReport_ShowsADoubledWriteFirst(t *testing.T) {
	dir := runWithDoubledWrite(t)
	for promise, want := range map[string]check.Verdict{"": check.Pass, check.PromiseNoDoubledWrites: check.Fail} {
		result, err := judge.RewriteWithin(t.Context(), dir, strings.Fields(promise), check.Limits{})
		if err != nil || result.Verdict != want {
			t.Fatalf("with %q: %s (%s), %v", promise, result.Verdict, result.Summary, err)
		}
		var out strings.Builder
		screen := terminal.NewTerminal(&out, terminal.Style{})
		WriteReport(&result, screen)
		screen.Ended(result)
		screen.Warnings(result)
		page, err := os.ReadFile(result.Report)
		if err != nil {
			t.Fatal(err)
		}
		top, _, _ := strings.Cut(string(page), `id="course"`)
		for _, text := range []string{out.String(), top} {
			advises := strings.Contains(text, "To make this a failure")
			if !strings.Contains(text, "INSERT INTO bills") || advises != (want == check.Pass) {
				t.Errorf("with %q, it shows %s", promise, text[max(0, len(text)-3000):])
			}
		}
		if !strings.Contains(top, `<ol class="sequence">`) {
			t.Errorf("with %q, the report does not begin with a trace", promise)
		}
	}
}
