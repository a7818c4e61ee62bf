package named

import (
	"math"
	"testing"
)

func TestFields(t *testing.T) {
	for _, tc := range []struct {
		text, name string
		want       any
	}{
		{"role: master", "role", "master"},
		{"term=3", "term", 3},
		{"term = 3", "term", 3},
		{"address 127.0.0.1:80", "address", "127.0.0.1:80"},
		{"peers a:1 b:2", "peers", "a:1 b:2"},
		{"Server role: leader\nServer term: 3\n", "Server role", "leader"},
		{"Server role: leader\r\nServer term: 3\r\n", "server_term", 3},
		{"term: 3\nterm start: 5", "term", 3},
		{"term 3\nterm start 5", "term", 3},
		{"term 3\nterm start 5", "term_start", 5},
		{"  Leader address   10.0.0.1:80 (n1)", "leader_address", "10.0.0.1:80 (n1)"},
		{"| Is leader | true |", "is_leader", "true"},
		{"raft.last-index\t7", "raft_last_index", 7},
		{"Output: on\n", "output", "Output: on"},
		{`"n2"`, "json", "n2"},
		{`{"id": 9007199254740993}`, "id", 9007199254740993},
		{`{"id": 18446744073709551615}`, "id", uint64(math.MaxUint64)},
		{`{"id": 18446744073709551616}`, "id", "18446744073709551616"},
	} {
		if got := Fields(tc.text)[tc.name]; got != tc.want {
			t.Errorf("%s in %q is %#v, want %#v", tc.name, tc.text, got, tc.want)
		}
	}
}

func TestJSON_NeedsTheWholeText(t *testing.T) {
	if got := JSON("7 apples"); got != nil {
		t.Errorf("got %v", got)
	}
}
