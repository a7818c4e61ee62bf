package request

import (
	"strconv"
	"strings"
	"testing"
)

// letters returns a different word for each number.
func letters(n int) string {
	return strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, strconv.Itoa(n))
}

func TestTally_LearnsThatWordsAreValues(t *testing.T) {
	for name, protocol := range map[string]string{
		"GET /users/{}/cart": "http", "POST /graphql query {}": "http", "POST /rpc tools/{}": "http2",
		"HGET {}:{}": Keyed, "GET {}": Keyed, "EXEC after SET user:{}:cart": Keyed, "EVAL {} jobs": Keyed,
		"basic.publish amq.topic/user.{}.updated (confirmed)": Routed, "basic.publish {}": Routed, "basic.deliver inbox.{}": Routed,
	} {
		tally := NewTally()
		for i := range 1000 {
			tally.Add(Record{Kind: Kind{Protocol: protocol, Name: strings.Replace(name, Value, letters(i), 1)}, Outcome: Dead})
		}
		if s := tally.Summary(); len(s.Totals) != 1 || s.Totals[0].Name != name || s.Totals[0].Outcomes[Dead] != 1000 || s.Dead[0].Name != name {
			t.Errorf("%+v", s.Totals)
		}
	}
}

func TestTally_KeepsNamesBesideValues(t *testing.T) {
	tally := NewTally()
	for i := range 100 {
		tally.Add(Record{Kind: Kind{Protocol: Keyed, Name: "GET " + letters(i)}})
		tally.Add(Record{Kind: Kind{Protocol: Keyed, Name: "GET user:" + letters(i)}})
		tally.Add(Record{Kind: Kind{Protocol: Routed, Name: "basic.publish users/" + letters(i)}})
		tally.Add(Record{Kind: Kind{Protocol: Routed, Name: "basic.ack " + letters(i)}})
		tally.Add(Record{Kind: Kind{Protocol: "http", Name: "POST /graphql query " + letters(i)}})
	}
	for name, protocol := range map[string]string{
		"LPOP jobs": Keyed, "GET bull:mail:wait": Keyed, "POST /graphql query Price": "http",
		"basic.publish jobs": Routed, "basic.publish shop/paid": Routed, "basic.ack jobs": Routed, "confirm.select (no wait)": Routed,
	} {
		if got := tally.Add(Record{Kind: Kind{Protocol: protocol, Name: name}}).Name; got != name {
			t.Errorf("%s has become %s", name, got)
		}
	}
}

func TestTally_NotesARateLimit(t *testing.T) {
	for status, want := range map[string]bool{"429": true, "grpc 8": true, "401": false, "503": false} {
		tally := NewTally()
		tally.Add(Record{Status: status})
		tally.Add(Record{Status: "200"})
		if got := tally.Summary().Totals[0].RateLimited; got != want {
			t.Errorf("%s: %v", status, got)
		}
	}
}

func TestTally_IsBounded(t *testing.T) {
	tally, paths := NewTally(), 120_000
	if testing.Short() {
		paths /= 5
	}
	for i := range paths { // no place has many words
		tally.Add(Record{Kind: Kind{Name: "GET /" + strings.Join(strings.Split(letters(i), ""), "/")}, Connection: i / 2, Outcome: Dead})
	}
	s := tally.Summary()
	for _, total := range s.Totals {
		paths -= total.Outcomes[Dead]
	}
	if len(tally.totals) > maxKinds+1 || len(tally.paths) > maxPlaces || len(s.Dead) != maxDead || s.Dead[1].Connection != 1 || paths != 0 {
		t.Errorf("%d kinds, %d places, %d dead; %d are not counted", len(tally.totals), len(tally.paths), len(s.Dead), paths)
	}
}
