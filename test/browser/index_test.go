package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/report/page"
	"whitewater/internal/runfolder"
)

// shownRows lists the visible scenarios from top to bottom.
const shownRows = `[...document.querySelectorAll("td.name a")].filter((a) => a.offsetParent)
	.sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top).map((a) => a.textContent).join()`

// writeIndex returns the address of an index. Without its script, it is what a browser without scripts shows.
func writeIndex(t *testing.T, withScript bool) string {
	t.Helper()
	var index page.Index
	for _, r := range []runfolder.Result{
		{Scenario: "calm", Verdict: check.Pass, HeartbeatPeak: 9, Committed: 500, Churn: &churn.Churn{}},
		{Scenario: "restless", Verdict: check.Pass, HeartbeatPeak: 8, Committed: 90, Churn: &churn.Churn{LeaderChanges: 1, WithoutWinner: 2, Leaderless: time.Second}},
		{Scenario: "planted", Verdict: check.Pass, HeartbeatPeak: 20, Committed: 7, ExpectsFailure: true, Caught: &runfolder.Caught{}},
		{Scenario: "wrong", Verdict: check.Fail, HeartbeatPeak: 3, Committed: 200, Again: "harness run wrong"},
	} {
		r.Description, r.End, r.Faults = "What "+r.Scenario+" does.", 10, []check.Fault{{Kind: "kill", From: 2, To: 4}}
		r.Leaders = []runfolder.Leader{{Node: "n1", Term: 1}}
		entry := page.EntryOf(r)
		entry.Link = r.Scenario + "/report.html"
		index.Entries = append(index.Entries, entry)
	}
	var text strings.Builder
	if err := page.WriteIndex(&text, index); err != nil {
		t.Fatal(err)
	}
	html := text.String()
	if !withScript {
		html, _, _ = strings.Cut(html, "<script")
	}
	path := filepath.Join(t.TempDir(), "index.html")
	if err := os.WriteFile(path, []byte(html), 0o644); err != nil {
		t.Fatal(err)
	}
	return "file://" + path
}

func TestIndex(t *testing.T) {
	t.Parallel()
	browser := chromium(t)
	axe := axeCore(t)
	for _, c := range []struct {
		width      int64
		scheme     string
		withScript bool
	}{{390, "dark", false}, {1440, "light", true}} {
		t.Run(fmt.Sprint(c.width), func(t *testing.T) {
			ctx := tab(t, browser)
			prefer(t, ctx, c.scheme)
			do(t, ctx, chromedp.EmulateViewport(c.width, 900), chromedp.Navigate(writeIndex(t, c.withScript)))
			after := func(clicked, want string) {
				t.Helper()
				evaluate[int](t, ctx, fmt.Sprintf(`document.querySelector(%q).click(), 0`, clicked))
				if got := evaluate[string](t, ctx, shownRows); got != want {
					t.Errorf("after a click on %s: %s, want %s", clicked, got, want)
				}
			}
			after("h1", "wrong,calm,restless,planted")
			worst := evaluate[string](t, ctx, `[...document.querySelectorAll("#passed mark")].map((m) => m.closest("tr").querySelector("a").text + " " + m.textContent).join()`)
			if want := "calm highest,restless fewest,restless most,restless longest"; worst != want {
				t.Errorf("the marks are %s, want %s", worst, want)
			}
			for _, text := range evaluate[[]string](t, ctx, overflowing) {
				t.Errorf("does not fit: %s", text)
			}
			shot(t, ctx, t.Name())
			const shownDescriptions = `[...document.querySelectorAll(".does")].filter((p) => p.offsetParent).length`
			folded := evaluate[int](t, ctx, shownDescriptions)
			after(".unfold", "wrong,calm,restless,planted")
			if unfolded := evaluate[int](t, ctx, shownDescriptions); folded != 0 || unfolded != 4 {
				t.Errorf("%d descriptions are shown at first and %d after a click, want 0 and 4", folded, unfolded)
			}
			accessible(t, ctx, axe)
			after("th.churn label", "wrong,restless,calm,planted")
			after("#only-passed", "restless,calm")
			after("th.name label", "calm,restless")
			if c.withScript {
				do(t, ctx, chromedp.SendKeys(".filter > input", "what CALM"))
				after("h1", "calm")
			}
		})
	}
}
