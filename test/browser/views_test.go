package browser

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"whitewater/internal/report/view"
)

// ready is set when all charts are drawn.
const ready = `html[data-ready]`

// overflowing lists the elements whose text is cut off or makes the page wider than the screen. The text of a scaled picture has no true width.
const overflowing = `[...document.querySelectorAll("body *")].filter((e) => {
	const box = e.getBoundingClientRect();
	return box.width && !e.closest(".uplot") && (box.right > innerWidth + 1 || box.left < -1 || (!e.closest(".strip text") && e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).overflowX !== "auto" && e.clientWidth > 0));
}).map((e) => e.tagName + "." + e.className + ": " + e.textContent.slice(0, 60))`

func TestViews(t *testing.T) {
	t.Parallel()
	reports := map[string]string{}
	if *report != "" {
		path, err := filepath.Abs(*report)
		if err != nil {
			t.Fatal(err)
		}
		reports["report"] = "file://" + path
	} else {
		run, err := view.Read("../../internal/report/view/testdata/lost-write")
		if err != nil {
			t.Fatal(err)
		}
		reports["lost-write"] = write(t, run)
		reports["large"] = write(t, largeRun(2000))
	}
	axe := axeCore(t)
	browser := chromium(t)
	for name, address := range reports {
		for _, width := range []int64{360, 1440} {
			for _, scheme := range []string{"light", "dark"} {
				t.Run(fmt.Sprintf("%s/%d/%s", name, width, scheme), func(t *testing.T) {
					ctx := tab(t, browser)
					prefer(t, ctx, scheme)
					do(t, ctx, chromedp.EmulateViewport(width, 900), chromedp.Navigate(address), chromedp.WaitReady(ready))
					shot(t, ctx, t.Name())
					evaluate[int](t, ctx, `document.querySelectorAll("details").forEach((d) => { d.open = true; }), 0`)
					for _, text := range evaluate[[]string](t, ctx, overflowing) {
						t.Errorf("does not fit: %s", text)
					}
					shot(t, ctx, t.Name()+"/open")
					accessible(t, ctx, axe)
				})
			}
		}
	}
}

// prefer sets the colour scheme that a tab prefers, light or dark.
func prefer(t *testing.T, ctx context.Context, scheme string) {
	t.Helper()
	media := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}}
	if _, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, media); err != nil {
		t.Fatal(err)
	}
}

// axeCore returns the script of axe-core, or "" if npm cannot install it.
func axeCore(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	command := exec.CommandContext(t.Context(), "npm", "install", "--prefer-offline", "--no-audit", "--no-fund", "axe-core@4.14.1")
	command.Dir = dir
	if output, err := command.CombinedOutput(); err != nil {
		t.Logf("NOT CHECKED for accessibility: npm install axe-core: %v\n%s", err, output)
		return ""
	}
	text, err := os.ReadFile(filepath.Join(dir, "node_modules/axe-core/axe.min.js"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// accessible fails for serious findings of axe-core.
func accessible(t *testing.T, ctx context.Context, axe string) {
	t.Helper()
	if axe == "" {
		return
	}
	evaluate[int](t, ctx, axe+"; 0")
	findings := evaluate[[]string](t, ctx, `axe.run().then((r) => r.violations.filter((v) => ["serious", "critical"].includes(v.impact))
		.flatMap((v) => v.nodes.map((n) => v.id + ": " + n.html.slice(0, 150) + ": " + n.failureSummary)))`)
	for _, f := range findings {
		t.Errorf("axe: %s", strings.ReplaceAll(f, "\n", " "))
	}
}
