package observe

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
)

func readStatus(t *testing.T, handler http.HandlerFunc, leads string) (Status, error) {
	t.Helper()
	server := httptest.NewServer(handler)
	defer server.Close()
	r, err := NewStatusReader([]StatusPage{{URL: server.URL, Leads: leads}})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	r.client.Timeout = 0 // the machine may be busy
	return r.Read(t.Context())
}

func TestStatusReader_EveryLineHasAName(t *testing.T) {
	for page, leads := range map[string]string{
		`{"id": 9007199254740993, "leader": 9007199254740992}`: "id != leader",
		"Server role: leader\n":                                `server_role == "leader"`,
		"term: 3\n":                                            "term == 3 && missing == nil",
		`"n1"`:                                                 `json == "n1"`,
		"# TYPE state gauge\nstate{is=\"leader\"} 1\nstate{is=\"voter\"} 1\n": `$env['state{is="leader"}'] == 1 && state == 2`,
	} {
		s, err := readStatus(t, func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, page) }, leads)
		if err != nil || !*s.Leads {
			t.Errorf("%s does not hold for %q: %v", leads, page, err)
		}
	}
}

func TestStatusReader_TakesNoAnswerOfAnotherNode(t *testing.T) {
	leader := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, `{"leads": true}`) }))
	defer leader.Close()
	if s, err := readStatus(t, http.RedirectHandler(leader.URL, http.StatusTemporaryRedirect).ServeHTTP, "leads"); err == nil {
		t.Errorf("a follower leads: %t", *s.Leads)
	}
}
