package testcmd

import (
	"testing"
	"time"

	"whitewater/internal/runfolder"
)

func TestNamingRun_ChoosesNoTest(t *testing.T) {
	b := suiteBed(t, `test -z "$WHITEWATER_TEST"`)
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Fatal(err)
	}
	b.o.Recovery = time.Minute
	if x := b.runScope(t.Context(), namingRun); x.Outcome != runfolder.Succeeded || x.Test != "*" {
		t.Errorf("%+v", x)
	}
}
