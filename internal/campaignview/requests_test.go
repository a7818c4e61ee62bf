package campaignview

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/network/request"
)

func TestPage_BoundsTheRequests(t *testing.T) {
	h := View{dir: t.TempDir()}
	h.Verdict = "pass"
	h.Requests = map[request.Aim]campaignfolder.Attempts{{Name: "z<last>", Then: request.Lose}: {Failure: &campaignfolder.Failure{}}}
	for i := range 9999 {
		h.Requests[request.Aim{Name: fmt.Sprint(i), Then: request.Hold}] = campaignfolder.Attempts{}
	}
	var page strings.Builder
	if err := h.WritePage(&page); err != nil || page.Len() > 300<<10 {
		t.Fatalf("%v; the page has %d bytes", err, page.Len())
	}
	for _, want := range []string{"z&lt;last&gt;", "9,700 more", "9,999 not yet tried"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
