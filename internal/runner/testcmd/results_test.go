package testcmd

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestReports_OfPytestDoNotStay(t *testing.T) {
	b := suiteBed(t, `! test -e "$WHITEWATER_WORK/`+pytestReport+`" && touch "$WHITEWATER_WORK/`+pytestReport+`"`)
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Error(err)
	}
}

func TestReports_LeaveOutHugeFilesAndLinks(t *testing.T) {
	dir := t.TempDir()
	huge, own, link := filepath.Join(dir, "a.xml"), filepath.Join(dir, "b.xml"), filepath.Join(dir, "c.xml")
	err := errors.Join(os.WriteFile(huge, nil, 0o644), os.Truncate(huge, 2*mostReportBytes), os.WriteFile(own, []byte("own"), 0o644), os.Symlink(own, link))
	if err != nil {
		t.Fatal(err)
	}
	if got := bytes.Join(reportsIn(dir).readSince(nil), nil); string(got) != "own" || readReport(link, 100) != nil {
		t.Errorf("it has read %d bytes, or a link", len(got))
	}
}
