package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"whitewater/internal/report/console/consoletest"
)

// late makes the answers to actions arrive after a state that shows their effects.
const late = `(() => {
	const send = window.fetch;
	window.fetch = async (address, options) => {
		const response = await send(address, options);
		if (options.method === "POST") await new Promise((resolve) => setTimeout(resolve, 300));
		return response;
	};
	return 0;
})()`

// TestConsole kills the leader and cuts a link of a real cluster by mouse and by keyboard, on a phone and on a wide screen.
func TestConsole(t *testing.T) {
	t.Parallel()
	c := consoletest.Start(t)
	address := c.URL + "/#" + string(consoletest.Token)
	axe := axeCore(t)
	browser := chromium(t)
	reconnects(t, browser, address, c.Disconnect)
	for _, width := range []int64{360, 1440} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			ctx := tab(t, browser)
			check := func(name string) {
				t.Helper()
				for _, text := range evaluate[[]string](t, ctx, overflowing) {
					t.Errorf("%s: does not fit: %s", name, text)
				}
				accessible(t, ctx, axe)
				shot(t, ctx, t.Name()+"/"+name)
			}
			do(t, ctx, chromedp.EmulateViewport(width, 900), chromedp.Navigate(address), chromedp.WaitVisible(`header.pass`))
			check("healthy")

			leader := evaluate[string](t, ctx, `document.querySelector("[data-role=leader]").dataset.node`)
			node := func(state string) string { return fmt.Sprintf(`[data-node=%s]%s`, leader, state) }
			do(t, ctx, chromedp.Click(node(` [data-do=kill]`)), chromedp.WaitVisible(node(`[data-role=down]`)), chromedp.WaitVisible(`header.unknown`))
			check("killed")
			do(t, ctx, chromedp.Click(node(` [data-do=restart]`)), chromedp.WaitVisible(`header.pass`))

			const arrow = `[data-from=n1][data-to=n2]`
			do(t, ctx, chromedp.Focus(arrow), chromedp.KeyEvent("\r"), chromedp.WaitVisible(arrow+`.cut`), chromedp.WaitVisible(`#problems button`))
			check("cut")
			do(t, ctx, chromedp.Click(`#heal`), chromedp.WaitVisible(`header.pass`))

			if width < 1440 {
				tour(t, ctx, check)
				return // one new node is enough
			}
			const added = `[data-node=n4]`
			do(t, ctx, chromedp.Click(`#spare`), chromedp.WaitVisible(added+`[data-role=follower]`), chromedp.WaitVisible(`header.pass`))
			check("added")
			do(t, ctx, chromedp.Click(added+` [data-do=remove]`), chromedp.WaitNotPresent(added), chromedp.WaitVisible(`header.pass`))
			evaluate[int](t, ctx, late)
			tour(t, ctx, check)
		})
	}
}

// reconnects expects that a page says so when it has lost its connection, and connects again. It uses a tab of its own, because browsers
// report lost connections as errors.
func reconnects(t *testing.T, browser context.Context, address string, disconnect func()) {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	defer cancel()
	do(t, ctx, chromedp.Navigate(address), chromedp.WaitVisible(`header.pass`))
	evaluate[int](t, ctx, `window.changes = [], new MutationObserver(() => changes.push(document.getElementById("lost").hidden))
		.observe(document.getElementById("lost"), { attributes: true, attributeFilter: ["hidden"] }), 0`)
	disconnect()
	evaluate[bool](t, ctx, `new Promise((resolve) => {
		const timer = setInterval(() => {
			if (!changes.includes(false) || !changes.at(-1)) return;
			clearInterval(timer);
			resolve(true);
		}, 50);
	})`)
}

// tour takes all steps of the tour.
func tour(t *testing.T, ctx context.Context, check func(string)) {
	t.Helper()
	const main = `#tour .main`
	do(t, ctx, chromedp.Click(`#tour summary`))
	for number := 1; ; number++ {
		do(t, ctx, chromedp.WaitVisible(`header.pass`), chromedp.Click(main+`:not([aria-disabled])`), chromedp.WaitVisible(`#tour .look:not(:empty)`))
		check(fmt.Sprint("tour-", number))
		if problem := evaluate[string](t, ctx, `document.getElementById("failed").textContent`); problem != "" {
			t.Fatalf("step %d: %s", number, problem)
		}
		if evaluate[bool](t, ctx, `document.querySelector(".steps button:last-child").ariaDisabled === "true"`) {
			if number != 6 {
				t.Errorf("the tour ends after step %d", number)
			}
			return
		}
		do(t, ctx, chromedp.Click(`.steps button:last-child`), chromedp.WaitReady(`#tour .look:empty`))
	}
}
