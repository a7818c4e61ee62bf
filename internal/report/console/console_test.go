package console_test

import (
	"io"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"whitewater/internal/report/console"
	"whitewater/internal/report/console/consoletest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func healthy(s console.State) bool { return s.Tone == console.Good }

func leads(s console.State) bool {
	return slices.ContainsFunc(s.Nodes, func(n console.Node) bool { return n.Role == console.Leader })
}

func roleOf(s console.State, id string) console.Role {
	if i := slices.IndexFunc(s.Nodes, func(n console.Node) bool { return n.ID == id }); i >= 0 {
		return s.Nodes[i].Role
	}
	return ""
}

func leader(t *testing.T, s console.State) string {
	t.Helper()
	i := slices.IndexFunc(s.Nodes, func(n console.Node) bool { return n.Role == console.Leader })
	if i < 0 {
		t.Fatalf("nobody leads in %+v", s)
	}
	return s.Nodes[i].ID
}

// TestConsole acts on a real cluster, and sees each effect in the stream of states.
func TestConsole(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a real cluster")
	}
	c := consoletest.Start(t)
	t.Run("access", func(t *testing.T) { testAccess(t, c.URL) })
	t.Run("mistakes", func(t *testing.T) { testMistakes(t, c.URL) })
	first := leader(t, c.Await(t, "a healthy cluster", healthy))
	act := func(a console.Action) console.Result {
		t.Helper()
		result, err := console.Do(t.Context(), c.URL, consoletest.Token, a)
		if err != nil {
			t.Fatalf("%+v: %v", a, err)
		}
		return result
	}

	act(console.Action{Do: console.Kill, Node: "leader"})
	s := c.Await(t, "a new leader", func(s console.State) bool {
		// On a busy machine, the others can elect a leader before the killed process is gone. Until then it only does not answer.
		return s.Tone == console.Degraded && roleOf(s, first) == console.Down && leads(s)
	})
	if want := (console.Problem{Text: first + " is down.", Remedy: &console.Action{Do: console.Restart, Node: first}}); len(s.Problems) == 0 || s.Problems[0].Text != want.Text || *s.Problems[0].Remedy != *want.Remedy {
		t.Fatalf("the problems are %+v, want %+v first", s.Problems, want)
	}
	c.Await(t, "the event of the action", func(s console.State) bool { // a state can show the effect before the event
		return slices.ContainsFunc(s.Events, func(e console.Event) bool { return e.Text == first+", the leader, was killed." && e.Shown != nil })
	})
	if _, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: console.Kill, Node: first}); err == nil {
		t.Error("a node was killed twice")
	}
	act(*s.Problems[0].Remedy)
	second := leader(t, c.Await(t, "a healthy cluster after the restart", healthy))

	if r := act(console.Action{Do: "stop", Node: first}); !strings.HasSuffix(r.Text, " was stopped.") {
		t.Errorf("a stop gave %q", r.Text)
	}
	c.Await(t, "the stopped node", func(s console.State) bool { return roleOf(s, first) == console.Down })
	act(console.Action{Do: console.Restart, Node: first})
	c.Await(t, "a healthy cluster after the stop", healthy)

	act(console.Action{Do: console.StopLoad})
	c.Await(t, "the end of the load", func(s console.State) bool { return s.Load == "stopped" })
	act(console.Action{Do: console.StartLoad})
	begun := time.Now().Unix()
	c.Await(t, "operations of the new load", func(s console.State) bool {
		return slices.ContainsFunc(s.Clients, func(s console.Second) bool { return s.Unix > begun && s.OK > 0 })
	})
	if r := act(console.Action{Do: console.Snapshot, Node: second}); !strings.Contains(r.Text, "up to entry") || strings.Contains(r.Text, "entry 0.") {
		t.Errorf("a snapshot gave %q", r.Text)
	}

	act(console.Action{Do: console.Remove, Node: first})
	members := func(count int) func(console.State) bool {
		return func(s console.State) bool { return healthy(s) && len(s.Nodes) == count }
	}
	if s = c.Await(t, "two members", members(2)); s.Spare != first {
		t.Errorf("the page offers to add %q, not %s, which was removed", s.Spare, first)
	}
	act(console.Action{Do: console.Add, Node: first})
	if s = c.Await(t, "three members", members(3)); s.Spare != "n4" {
		t.Errorf("the page offers to add %q, not n4", s.Spare)
	}
	act(console.Action{Do: console.Add, Node: "n4"})
	second = leader(t, c.Await(t, "four members", members(4)))

	act(console.Action{Do: console.Pause, Node: second})
	c.Await(t, "a leader instead of the paused one", func(s console.State) bool { return s.Tone == console.Degraded })
	act(console.Action{Do: console.Resume, Node: second})
	c.Await(t, "a healthy cluster after the pause", healthy)
}

// TestShown: the commands and requests that the console shows do what it has done.
func TestShown(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a real cluster")
	}
	c := consoletest.Start(t)
	run := func(line string) {
		t.Helper()
		if strings.HasPrefix(line, "curl ") {
			line = strings.Replace(line, "curl ", "curl --silent --show-error --fail-with-body ", 1)
		}
		if output, err := exec.CommandContext(t.Context(), "sh", "-c", line).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", line, err, output)
		}
	}
	for _, a := range []console.Action{
		{Do: console.Isolate, Node: "n1"},
		{Do: console.Cut, From: "n1", To: "n2"},
		{Do: console.Delay, From: "n2", To: "n3"},
		{Do: console.Drop, From: "n3", To: "n1"},
	} {
		undo := console.Action{Do: console.Heal, Node: a.Node, From: a.From, To: a.To}
		var broken, healed [3]string // by the console, by a command, by a request
		touched := func(s console.State) string {
			var all []string
			for _, l := range s.Links {
				if l.Cut || len(l.Faults) > 0 {
					all = append(all, l.From+" to "+l.To+strings.Join(l.Faults, ","))
				}
			}
			return strings.Join(all, "; ")
		}
		some := func(s console.State) bool { return touched(s) != "" }
		none := func(s console.State) bool { return touched(s) == "" }
		done, err := console.Do(t.Context(), c.URL, consoletest.Token, a)
		if err != nil {
			t.Fatal(err)
		}
		broken[0] = touched(c.Await(t, a.Do, some))
		undone, err := console.Do(t.Context(), c.URL, consoletest.Token, undo)
		if err != nil {
			t.Fatal(err)
		}
		healed[0] = touched(c.Await(t, "heal", none))
		for i, lines := range [][2][]string{{done.Commands, undone.Commands}, {done.Calls, undone.Calls}} {
			for _, line := range lines[0] {
				run(line)
			}
			broken[i+1] = touched(c.Await(t, lines[0][0], some))
			for _, line := range lines[1] {
				run(line)
			}
			healed[i+1] = touched(c.Await(t, lines[1][0], none))
		}
		if broken[0] != broken[1] || broken[0] != broken[2] || healed != [3]string{} {
			t.Errorf("%+v: the console, its command and its request differ: %q", a, broken)
		}
	}
	to := "n1"
	if leader(t, c.Await(t, "a healthy cluster", healthy)) == to {
		to = "n2"
	}
	moved, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: console.Transfer, Node: to})
	if err != nil {
		t.Fatal(err)
	}
	// A transfer returns when the old leader knows the new one. The third node may still refuse requests with no_leader.
	awaitLeader := func(id string) {
		t.Helper()
		c.Await(t, "the new leader "+id, func(s console.State) bool { return healthy(s) && leader(t, s) == id })
	}
	awaitLeader(to)
	back, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: console.Transfer, Node: "n3"})
	if err != nil {
		t.Fatal(err)
	}
	awaitLeader("n3")
	run(moved.Commands[0])
	awaitLeader(to)
	run(back.Calls[0])
	awaitLeader("n3")
	for _, do := range []string{console.Remove, console.Add} {
		changed, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: do, Node: "n1"})
		if err != nil {
			t.Fatal(err)
		}
		undo := map[string]string{console.Remove: console.Add, console.Add: console.Remove}[do]
		if _, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: undo, Node: "n1"}); err != nil {
			t.Fatal(err)
		}
		for _, line := range changed.Calls {
			run(line)
		}
		c.Await(t, "the effect of the requests for "+do, func(s console.State) bool {
			return healthy(s) && slices.ContainsFunc(s.Nodes, func(n console.Node) bool { return n.ID == "n1" }) == (do == console.Add)
		})
	}
	killed, err := console.Do(t.Context(), c.URL, consoletest.Token, console.Action{Do: console.Restart, Node: "n1"})
	if err != nil {
		t.Fatal(err)
	}
	run(killed.Calls[0])
}

// send returns the response to a request with these headers.
func send(t *testing.T, method, url, body string, headers map[string]string) (int, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for name, value := range headers {
		request.Header.Set(name, value)
	}
	if host, ok := headers["Host"]; ok {
		request.Host = host
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	if err := response.Body.Close(); err != nil {
		t.Fatal(err)
	}
	if response.Header.Get("Content-Security-Policy") == "" {
		t.Errorf("%s %s: the response has no Content-Security-Policy", method, url)
	}
	return response.StatusCode, string(text)
}

const token = "Bearer " + string(consoletest.Token)

// testAccess: the console refuses requests from pages of other sites, and requests without the token.
func testAccess(t *testing.T, url string) {
	kill := `{"do":"kill","node":"n1"}`
	for name, test := range map[string]struct {
		headers map[string]string
		want    int
	}{
		"no token":        {nil, http.StatusUnauthorized},
		"a wrong token":   {map[string]string{"Authorization": "Bearer guess"}, http.StatusUnauthorized},
		"another origin":  {map[string]string{"Authorization": token, "Origin": "http://evil.example"}, http.StatusForbidden},
		"a file's origin": {map[string]string{"Authorization": token, "Origin": "null"}, http.StatusForbidden},
		"another port":    {map[string]string{"Authorization": token, "Origin": "http://127.0.0.1:1"}, http.StatusForbidden},
		"another host":    {map[string]string{"Authorization": token, "Host": "evil.example:8470"}, http.StatusMisdirectedRequest},
	} {
		if got, text := send(t, http.MethodPost, url+"/api/actions", kill, test.headers); got != test.want {
			t.Errorf("%s: %d %s, want %d", name, got, text, test.want)
		}
		if test.want != http.StatusUnauthorized {
			continue
		}
		for _, path := range []string{"/api/state", "/api/events"} {
			if got, _ := send(t, http.MethodGet, url+path, "", test.headers); got != test.want {
				t.Errorf("%s: GET %s gave %d, want %d", name, path, got, test.want)
			}
		}
	}
	if got, text := send(t, http.MethodGet, url+"/", "", nil); got != http.StatusOK || strings.Contains(text, string(consoletest.Token)) {
		t.Errorf("the page itself needs no token and must not contain it: %d %s", got, text)
	}
	if _, text := send(t, http.MethodGet, url+"/api/state", "", map[string]string{"Authorization": token}); strings.Contains(text, `"role":"down"`) {
		t.Errorf("a refused request has killed a node: %s", text)
	}
}

func testMistakes(t *testing.T, url string) {
	for body, want := range map[string]struct {
		status int
		text   string
	}{
		``:                                     {http.StatusBadRequest, "the body must be an action"},
		`{"do":"kill","nodes":["n1"]}`:         {http.StatusBadRequest, "unknown field"},
		`{"do":"kill","node":"n1"} {}`:         {http.StatusBadRequest, "nothing after it"},
		`{"do":"` + strings.Repeat("x", 1<<13): {http.StatusBadRequest, "too large"},
		`{"do":"explode","node":"n1"}`:         {http.StatusBadRequest, "must be kill, restart"},
		`{"do":"power","node":"n1"}`:           {http.StatusBadRequest, "must be kill, restart"}, // the cluster has no disks
		`{"do":"kill","node":"n9"}`:            {http.StatusNotFound, "the cluster has n1, n2, n3, n4"},
		`{"do":"cut","from":"n1","to":"n1"}`:   {http.StatusBadRequest, "name two nodes"},
		`{"do":"cut","from":"n1"}`:             {http.StatusNotFound, "no node is called"},
		`{"do":"heal","from":"n1","to":"n2"}`:  {http.StatusConflict, "nothing to heal"},
		`{"do":"resume","node":"n1"}`:          {http.StatusConflict, "cannot resume n1: it is running"},
	} {
		got, text := send(t, http.MethodPost, url+"/api/actions", body, map[string]string{"Authorization": token})
		if got != want.status || !strings.Contains(text, want.text) {
			t.Errorf("%.60s: %d %s, want %d %q", body, got, text, want.status, want.text)
		}
	}
}
