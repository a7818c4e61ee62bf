package browser

import (
	"testing"

	"github.com/chromedp/chromedp"

	"whitewater/internal/report/view"
)

// TestUse clicks and types as a reader does.
func TestUse(t *testing.T) {
	t.Parallel()
	run, err := view.Read("../../internal/report/view/testdata/lost-write")
	if err != nil {
		t.Fatal(err)
	}
	ctx := tab(t, chromium(t))
	do(t, ctx, chromedp.EmulateViewport(1200, 900), chromedp.Navigate(write(t, run)), chromedp.WaitReady(ready))
	expect := func(what, expression, want string) {
		t.Helper()
		if got := evaluate[string](t, ctx, expression); got != want {
			t.Errorf("%s: %q, want %q", what, got, want)
		}
	}

	// The number of operations on the page is that of the run.
	expect("operations", `[...document.querySelectorAll("dt")].find((e) => e.textContent === "Operations").nextElementSibling.textContent`, "3 acknowledged, 1 without an answer")

	// The list of messages shows those in view, and a click shows the fields of the call.
	evaluate[int](t, ctx, `document.querySelector("#messages details").open = true, 0`)
	do(t, ctx, chromedp.WaitReady("#messages li button"))
	expect("messages after the failure", `document.querySelector("#messages li").textContent`, "0.10100 s n1 → n3: 1 entry, lost")
	evaluate[int](t, ctx, `[...document.querySelectorAll("#messages .toolbar button")].find((b) => b.textContent === "Whole run").click(), 0`)
	do(t, ctx, chromedp.WaitReady("#messages li:nth-child(3)"))
	evaluate[int](t, ctx, `document.querySelector("#messages li button").click(), 0`)
	expect("fields", `[...document.querySelectorAll(".message dd")].map((e) => e.textContent).join()`, "1,n1,1,true")

	// The filter of the logs.
	do(t, ctx, chromedp.SendKeys("#logs input[type=search]", "fault"))
	expect("logs", `[...document.querySelectorAll(".logs li")].map((e) => e.textContent).join()`, "0.500 harness fault begins fault=power")
}
