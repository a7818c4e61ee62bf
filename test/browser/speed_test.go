package browser

import (
	"context"
	"flag"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

// largeRun makes up a run of a minute with five nodes, of which the leader changes every ten seconds.
func largeRun(operations int) *view.Run {
	const minute = time.Minute
	run := &view.Run{
		Scenario: "large", Description: "Many operations on five nodes.", Verdict: check.Pass, Story: "5 nodes served many operations.", Seed: 1, Again: "harness run large",
		Started: time.Unix(0, 0).UTC(), End: minute, Sampled: 1, Acknowledged: map[string]int{"put": operations},
	}
	for n := range 5 {
		node := view.Node{ID: fmt.Sprintf("n%d", n+1)}
		for term := range 6 {
			role := "follower"
			if term%5 == n {
				role = "leader"
			}
			from := time.Duration(term) * minute / 6
			node.Spans = append(node.Spans, view.Span{From: from, To: from + minute/6, Role: role, Term: uint64(term + 1)})
		}
		for i := range 2000 {
			at := time.Duration(i) * minute / 2000
			node.Commit = append(node.Commit, view.Point{At: at, Value: int64(i * 25)})
			node.Applied = append(node.Applied, view.Point{At: at + time.Millisecond, Value: int64(i * 25)})
		}
		run.Nodes = append(run.Nodes, node)
	}
	for term := range 5 {
		at := time.Duration(term+1) * minute / 6
		run.Elections = append(run.Elections, view.Election{At: at, Node: fmt.Sprintf("n%d", (term+1)%5+1), Term: uint64(term + 2)})
		run.Faults = append(run.Faults, view.Fault{Name: "kill", Kind: "kill", Text: "the leader was killed", On: []string{fmt.Sprintf("n%d", term%5+1)}, From: at - time.Second, To: at + time.Second})
		run.Course = append(run.Course, view.Moment{At: at, Kind: "fault", Text: "The leader was killed."})
	}
	for i := range operations {
		at := time.Duration(i) * minute / time.Duration(operations)
		op := view.Operation{ID: i + 1, Client: fmt.Sprintf("c%d", i%12), Kind: load.Put, Key: fmt.Sprintf("r%d", i%8), Input: fmt.Sprintf("c%d.%d", i%12, i), Node: "n1", Call: at, Outcome: load.OK, Index: uint64(i + 1), Term: 1}
		op.Return = at + time.Duration(5e6*(1.5+math.Sin(float64(i))))
		if i%500 == 0 {
			op.Outcome = load.Unknown
		}
		run.Operations = append(run.Operations, op)
	}
	return run
}

var speed = flag.Bool("speed", false, "measure how fast a large report is")

// TestSpeed: with 50,000 operations on five nodes, the first view needs less than 2 s of processor time and a zoom less than 50 ms. Other
// programs slow the page down, so this runs only on request.
func TestSpeed(t *testing.T) {
	if !*speed {
		t.Skip("it needs a quiet machine: go test -v -run Speed -speed")
	}
	const zooms = 20
	address := write(t, largeRun(50_000))
	ctx := tab(t, chromium(t))
	before := processorTime(t, ctx)
	do(t, ctx, chromedp.EmulateViewport(1440, 2000), chromedp.Navigate(address), chromedp.WaitReady(ready))
	drawn := processorTime(t, ctx)
	evaluate[int](t, ctx, fmt.Sprintf(`(async () => {
		const charts = document.querySelector(".charts");
		for (let i = 0; i < %d; i++) {
			charts.dispatchEvent(new KeyboardEvent("keydown", { key: i %% 2 ? "-" : "+" }));
			await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
		}
		return 0;
	})()`, zooms))
	first, zoom := drawn-before, (processorTime(t, ctx)-drawn)/zooms
	t.Logf("the first view takes %v, a zoom %v", first, zoom)
	if first > 2*time.Second {
		t.Errorf("the first view takes %v, want at most 2s", first)
	}
	if zoom > 50*time.Millisecond {
		t.Errorf("a zoom takes %v, want at most 50ms", zoom)
	}
}

// processorTime returns what all pages have used so far.
func processorTime(t *testing.T, ctx context.Context) time.Duration {
	t.Helper()
	info, err := chromedp.CallBrowser(ctx, systeminfo.GetProcessInfo, cdp.Empty{})
	if err != nil {
		t.Fatal(err)
	}
	used := 0.0
	for _, p := range info.ProcessInfo {
		if p.Type == "renderer" {
			used += p.CPUTime
		}
	}
	return time.Duration(used * float64(time.Second)).Round(time.Millisecond)
}
