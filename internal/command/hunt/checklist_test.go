package hunt

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"testing"

	"whitewater/internal/runfolder"
	"whitewater/internal/runfolder/runfoldertest"
)

func TestOptions_OfferOnlyTheFaultsOfTheirCommand(t *testing.T) {
	for _, f := range []*Command{Checklist(), {}} {
		f.Faults = []string{"lost-reply"}
		_, err := f.options()
		if err == nil || !strings.Contains(err.Error(), " lose-reply,") || strings.Contains(err.Error(), "partition") == f.isChecklist {
			t.Errorf("got %v", err)
		}
	}
}

func TestReport_NamesTheCommandOfARun(t *testing.T) {
	for want, f := range map[string]*Command{"checklist": Checklist(), "hunt": {}} {
		run, err := runfolder.Open(runfoldertest.Run{Name: "d6864e3f-request-booked-twice"}.Unpack(t))
		if err != nil {
			t.Fatal(err)
		}
		run.Manifest.Scenario = "hunt"
		writeErr := run.WriteJSON(runfolder.ManifestFile, run.Manifest)
		_, reportErr := f.report(run.Dir, "harness test")
		page, err := os.ReadFile(run.Path(runfolder.ReportFile))
		if err := errors.Join(writeErr, reportErr, err); err != nil || !bytes.Contains(page, []byte("Failed</strong> "+want+"<")) {
			t.Errorf("the report does not say that a %s has failed (%v)", want, err)
		}
	}
}
