package request

import (
	"net/http"
	"net/url"
	"slices"
	"testing"
)

func TestTally_NumbersTheWordsOfCalls(t *testing.T) {
	tally := NewTally()
	wordsOf := func(query, body string, call int64) []int {
		r := Record{Sent: 7, Call: call}
		r.Content.Keeps(&http.Request{URL: &url.URL{Path: "/orders", RawQuery: query}})
		r.Content.Carries([]byte(body))
		return tally.Add(r).Words
	}
	card := wordsOf("", `{"by":"card","sum":12}`, 7)
	if again := wordsOf("", `{"sum": 12, "by": "card"}`, 7); !slices.Equal(card, again) || card[0] >= 0 || card[1] <= 0 {
		t.Errorf("equal calls with one number have %v and %v", card, again)
	}
	for query, body := range map[string]string{"": `{"by":"bank","sum":12}`, "eu": `{"by":"card","sum":12}`} {
		if slices.Equal(card, wordsOf(query, body, 7)) {
			t.Errorf("%q %s has the words of another call", query, body)
		}
	}
	if words := wordsOf("", "card", 3); words != nil {
		t.Errorf("a request of a service has %v", words)
	}
}
