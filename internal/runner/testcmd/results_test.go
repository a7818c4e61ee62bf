package testcmd

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"whitewater/internal/runfolder"
)

func TestReports_ThatTheHarnessAsksForDoNotStay(t *testing.T) {
	b := suiteBed(t, `report=${WHITEWATER_PLAYWRIGHT_REPORT}1.xml; ! test -e "$report" && touch "$report"`)
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil || b.o.Dir.Has(pytestReport) {
		t.Errorf("a report stays (%v)", err)
	}
}

func TestReports_LeaveOutHugeFilesAndLinks(t *testing.T) {
	dir := t.TempDir()
	huge, own, link := filepath.Join(dir, "a.xml"), filepath.Join(dir, "b.xml"), filepath.Join(dir, "c.xml")
	err := errors.Join(os.WriteFile(huge, nil, 0o644), os.Truncate(huge, 2*mostReportBytes), os.WriteFile(own, []byte("own"), 0o644), os.Symlink(own, link))
	if err != nil {
		t.Fatal(err)
	}
	got := reportsIn(dir).readSince(nil)
	if len(got) != 2 || got[0].Err == nil || len(got[0].Text) > 1024 || string(got[1].Text) != "own" {
		t.Errorf("it has read %.100v", got)
	}
	if _, err := readReport(link, 100); err == nil {
		t.Error("it has read a link")
	}
}

func TestReports_CountBehindAPipe(t *testing.T) {
	b := suiteBed(t, `[ -e broken ] && f='<failure/>'
echo "<testsuite><testcase name='old'><failure/></testcase><testcase name='pay'>$f</testcase></testsuite>" >"$WHITEWATER_WORK/a.xml"`)
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Fatal(err)
	}
	b.o.Recovery = time.Minute
	if err := os.WriteFile(filepath.Join(b.o.SuiteDir, "broken"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if x := b.RunTest(t.Context(), ""); x.Ended != runfolder.Failed || x.Said != "pay failed" || len(x.Seen.Ignored) != 1 {
		t.Errorf("%+v", x)
	}
}
