package hunt_test

import (
	"io"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/hunt"
)

func TestHunt_AFailureOfTheInstrumentsIsUnknownAndHidesNoOther(t *testing.T) {
	crash := crashed("node-exit", "panic: boom")
	for kind, later := range map[string][]check.Finding{"kill": crash, "power": append(failing("durability", "lost"), crash...)} {
		folder := newFolder(t, 1, 1)
		goOn := func(kind string, control bool, want check.Verdict, script ...[]check.Finding) *campaignview.View {
			t.Helper()
			ctx, o := scripted(t, folder, script...)
			o.Control, o.Strategy = control, hunt.Fixed
			o.Repertoire.Without, _ = repertoire.Choose([]string{kind})
			_, _, huntErr := run(ctx, t, o)
			h, err := campaignview.Read(folder)
			if huntErr != nil || err != nil || h.Verdict != want {
				t.Fatalf("%+v (%v, %v), want %s", h, huntErr, err, want)
			}
			return h
		}
		goOn("power", false, check.Fail, crash)
		goOn("power", true, check.Fail, crash, nil, crash) // it is interrupted
		h := goOn("power", true, check.Unknown, slices.Repeat([][]check.Finding{crash, nil}, 6)...)
		for _, write := range []func(io.Writer) error{h.WritePage, h.WriteEnding} {
			var text strings.Builder
			if err := write(&text); err != nil || h.Unknown != 2 || !strings.Contains(text.String(), "a node ended: panic: boom") || !strings.Contains(text.String(), "harness doctor") {
				t.Errorf("%v:\n%s", err, &text)
			}
		}
		if h = goOn(kind, false, check.Fail, later); len(h.Failures) != 1 || h.Failures[0].Failure == nil || h.Failures[0].Failure.Run == 1 {
			t.Errorf("with %s, the later failure has no example of its own: %+v", kind, h.Failures)
		}
	}
}
