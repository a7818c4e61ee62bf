package browser

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"whitewater/cmd/cmdtest"
)

// up starts a cluster with the command that users call, and returns the address of its page. It ends with the test.
func up(t *testing.T) string {
	t.Helper()
	program, dir := filepath.Join(cmdtest.Bin(t), "harness"), t.TempDir()
	harness := func(args ...string) string {
		t.Helper()
		command := exec.Command(program, args...)
		command.Dir = dir
		output, err := command.CombinedOutput()
		if err != nil {
			t.Fatalf("harness %s: %v\n%s", args[0], err, output)
		}
		return string(output)
	}
	t.Cleanup(func() { harness("down") })
	address := regexp.MustCompile(`(?m)^page +(\S+)$`).FindStringSubmatch(harness("up", "--free-ports"))
	if address == nil {
		t.Fatal("the command up names no page")
	}
	return address[1]
}

// TestScenario starts a scenario on the live page, watches its nodes, and opens its report.
func TestScenario(t *testing.T) {
	t.Parallel()
	address, axe := up(t), axeCore(t)
	ctx := tab(t, chromium(t))
	check := func(name string) {
		t.Helper()
		for width, scheme := range map[int64]string{1440: "light", 360: "dark"} {
			media := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}}
			if _, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, media); err != nil {
				t.Fatal(err)
			}
			do(t, ctx, chromedp.EmulateViewport(width, 900))
			shot(t, ctx, fmt.Sprintf("%s/%s-%d", t.Name(), name, width))
			for _, text := range evaluate[[]string](t, ctx, overflowing) {
				t.Errorf("%s at %d px: does not fit: %s", name, width, text)
			}
			accessible(t, ctx, axe)
		}
	}
	do(t, ctx, chromedp.EmulateViewport(1440, 900), chromedp.Navigate(address), chromedp.WaitVisible(`header.pass`), chromedp.Click(`#scenarios summary`))
	evaluate[int](t, ctx, `document.getElementById("scenario").value = "leader-kill", 0`)
	check("offered")

	do(t, ctx, chromedp.Focus(`#scenarios [data-do=start-scenario]`), chromedp.KeyEvent("\r"), chromedp.WaitVisible(`#nodes [data-role=down]`), chromedp.WaitVisible(`#file [aria-current]`))
	check("running")
	do(t, ctx, chromedp.WaitVisible(`#watched a[href^=report]`), chromedp.WaitVisible(`header.pass`))
	check("ended")

	report := evaluate[string](t, ctx, `document.querySelector("#watched a[href^=report]").href`)
	do(t, ctx, chromedp.Navigate(report), chromedp.WaitReady(ready))
	if got := evaluate[string](t, ctx, `document.querySelector(".verdict").textContent`); got != "Passed leader-kill" {
		t.Errorf("the report says %q", got)
	}
	if origin := evaluate[string](t, ctx, `self.origin`); origin != "null" {
		t.Errorf("the report has the origin %s, so its script could use the console", origin)
	}
}
