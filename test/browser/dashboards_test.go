package browser

import (
	"context"
	"flag"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

var answers = flag.String("answers", "", "file with the answers of Prometheus to the queries of the dashboards")

// TestDashboards draws Grafana's dashboards. Each panel must show something, and its texts must fit.
func TestDashboards(t *testing.T) {
	if *answers == "" {
		t.Skip("the tests in test/monitoring run it, with the answers of a Prometheus")
	}
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir("../..")))
	mux.HandleFunc("/answers.json", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, *answers) })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	files, err := filepath.Glob("../../deploy/grafana/dashboards/*.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("no dashboards: %v", err)
	}
	schemes := []string{"light"}
	if *pictures != "" {
		schemes = append(schemes, "dark")
	}
	browser := chromium(t)
	for _, file := range files {
		for _, scheme := range schemes {
			name := strings.TrimSuffix(filepath.Base(file), ".json")
			t.Run(name+"/"+scheme, func(t *testing.T) {
				ctx := tab(t, browser)
				prefer(t, ctx, scheme)
				do(t, ctx, chromedp.EmulateViewport(1200, 900), chromedp.Navigate(server.URL+"/test/browser/dashboard/?"+name), chromedp.WaitReady(ready))
				for _, panel := range evaluate[[]string](t, ctx, `[...document.querySelectorAll(".panel:not([data-drawn=true]) h3")].map((e) => e.textContent)`) {
					t.Errorf("panel %s shows nothing", panel)
				}
				for _, text := range evaluate[[]string](t, ctx, overflowing) {
					t.Errorf("does not fit: %s", text)
				}
				writesUnits(t, ctx)
				if *pictures == "" {
					return
				}
				shot(t, ctx, name+"/"+scheme)
				// The first row fits on one screen.
				height := evaluate[int64](t, ctx, `Math.ceil(document.querySelector(".row").getBoundingClientRect().bottom)`)
				do(t, ctx, chromedp.EmulateViewport(1200, height))
				png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
				if err != nil {
					t.Fatal(err)
				}
				save(t, name+"/"+scheme+"/first-row", png)
			})
		}
	}
}

// writesUnits compares how the drawing writes values with what Grafana's own library (@grafana/data 11) writes, without final zeros.
func writesUnits(t *testing.T, ctx context.Context) {
	t.Helper()
	got := evaluate[[]string](t, ctx, `import("/test/browser/dashboard/units.js").then(({ units }) => Object.entries({
		none: [5400], short: [0.25, 5400, 3e6], percentunit: [0, 0.05, 1], s: [0, 0.00025, 0.05, 2.5, 150, 5400],
		"count:/s": [12, 1500], reqps: [0.5, 1500], bytes: [0, 90, 1500, 5 * 2 ** 20], binBps: [1500],
	}).flatMap(([unit, values]) => values.map(units[unit])))`)
	want := []string{
		"5400", "0.25", "5.4 K", "3 Mil", "0%", "5%", "100%", "0 s", "250 µs", "50 ms", "2.5 s", "2.5 mins", "1.5 hours",
		"12 /s", "1.5K /s", "0.5 req/s", "1.5K req/s", "0 B", "90 B", "1.46 KiB", "5 MiB", "1.46 KiB/s",
	}
	if !slices.Equal(got, want) {
		t.Errorf("values are written as %q, want %q", got, want)
	}
}
