package memory

import (
	"testing"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request/trap"
)

func TestRecall_KnowsBackgroundWorkThatHasOnceFallenWithinACall(t *testing.T) {
	const removal = "DELETE FROM users"
	before := listed.Result{Standing: listed.Survived, Fault: listed.Fault{Kind: listed.NotDone, Subject: removal}}
	for _, call := range []string{"DELETE /users/{}", trap.Background} {
		site := listed.Site{Request: removal, Call: call, Times: 1}
		before.Sites = append(before.Sites, site)
		before.Attempts = append(before.Attempts, listed.Attempt{Site: site, Nth: 1, Standing: listed.Survived})
	}
	m := New("shop")
	m.Note(before, time.Unix(100, 0), time.Second, func(text string) string { return text })
	for site, isChanged := range map[listed.Site]bool{
		{Request: removal}:                       false,
		{Request: removal, IsSample: true}:       true,
		{Request: removal, Call: "POST /purges"}: true,
	} {
		now := before.Fault
		now.Sites = []listed.Site{site}
		if past := m.Recall(now, Suite{}).Pasts[0]; past.IsChanged != isChanged {
			t.Errorf("%+v has %+v", site, past)
		}
	}
}
