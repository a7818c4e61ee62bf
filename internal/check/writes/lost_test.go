package writes

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/record"
)

// blog is a server whose posts can vanish.
type blog struct {
	*script
	posts    map[string]string // titles by path
	born     map[string]int64
	lifetime time.Duration // 0: for ever
}

func newBlog() *blog {
	b := &blog{script: newScript(), posts: map[string]string{}, born: map[string]int64{}}
	b.serve = func(target string) (int, string) {
		hasExpired := b.lifetime > 0 && time.Duration(b.now-b.born[target]) > b.lifetime
		if title, exists := b.posts[target]; exists && !hasExpired {
			return 200, title
		}
		return 404, ""
	}
	return b
}

func pathOf(n int) string { return fmt.Sprintf("/posts/%d", n) }

// post writes and reads the posts with these numbers.
func (b *blog) post(numbers ...int) {
	for _, n := range numbers {
		title := fmt.Sprintf("ref-%d", b.now)
		b.posts[pathOf(n)] = title
		b.born[pathOf(n)] = b.now
		b.call("POST /posts", title, 201, title)
		b.call("GET "+pathOf(n), "", 200, title)
	}
}

func (b *blog) drop(numbers ...int) {
	for _, n := range numbers {
		delete(b.posts, pathOf(n))
	}
}

func TestLost_OnlyWhatNothingElseExplains(t *testing.T) {
	for name, c := range map[string]struct {
		during, after func(*blog) // posts 1 to 3 come before the fault, and 4 and 5 after it
		want          int
	}{
		"nothing is gone": {},
		"the last":        {during: func(b *blog) { b.drop(3) }, want: 1},
		"all":             {during: func(b *blog) { b.drop(1, 2, 3) }, want: 1}, // only the youngest is worth the wait
		"emptied":         {during: func(b *blog) { b.posts[pathOf(3)] = "" }, want: 1},
		"deleted":         {during: func(b *blog) { b.call("DELETE /posts/3", "", 502, ""); b.drop(3) }},
		"deleted by POST": {during: func(b *blog) { b.call("POST /remove", `{"id": 3}`, 200, ""); b.drop(3) }},
		"deleted by name": {during: func(b *blog) { b.call("POST /remove", b.posts[pathOf(3)], 200, ""); b.drop(3) }},
		"asked by POST":   {during: func(b *blog) { b.call("POST /graphql query Post", `{"id": 3}`, 200, ""); b.drop(3) }, want: 1},
		"all deleted":     {during: func(b *blog) { b.call("DELETE /posts", "", 200, ""); b.drop(1, 2, 3) }},
		"edited":          {during: func(b *blog) { b.call("PUT /posts/3", "new", 200, ""); b.posts[pathOf(3)] = "new" }},
		"cleaned up":      {during: func(b *blog) { b.call("POST /reset", "", 200, ""); b.drop(1, 2, 3) }},
		"deleted late": {during: func(b *blog) {
			b.call("DELETE /posts/3", "", 202, "")
			b.call("GET /posts/3", "", 200, b.posts[pathOf(3)])
			b.drop(3)
		}},
		"gone without faults too": {after: func(b *blog) { b.drop(3, 4) }},
		"expired in a skip": {during: func(b *blog) {
			b.skips = []record.Skip{{From: b.now, To: b.now + 1}}
			b.drop(1, 2, 3)
		}},
		"a replica is late": {after: func(b *blog) {
			serve, until := b.serve, b.now+int64(500*time.Millisecond)
			b.serve = func(target string) (int, string) {
				if target == pathOf(3) && b.now < until {
					return 404, ""
				}
				return serve(target)
			}
		}},
	} {
		b := newBlog()
		b.post(1, 2)
		b.wait(time.Minute)
		b.post(3)
		b.fault(check.FaultPower)
		if c.during != nil {
			c.during(b)
		}
		b.post(4, 5)
		if c.after != nil {
			c.after(b)
		}
		if got := b.end(t).lost().cases; len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestLost_SparesResourcesThatExpire(t *testing.T) {
	for seed := range uint64(200) {
		dice := rand.New(rand.NewPCG(seed, 0))
		b := newBlog()
		b.lifetime = time.Duration(1+dice.IntN(60)) * time.Second
		for n := range 20 {
			if n == 5 || n == 15 {
				b.fault(check.FaultKill)
			}
			b.post(n)
			b.wait(time.Duration(dice.IntN(3000)) * time.Millisecond)
		}
		if got := b.end(t).lost().cases; len(got) > 0 {
			t.Errorf("seed %d: got %v", seed, got)
		}
	}
}

func TestLost_TellsARedirectFromAnExpiredLogin(t *testing.T) {
	for later, want := range map[string]int{login: 1, login + "-renewed": 0} {
		b := newBlog()
		b.serve = func(target string) (int, string) {
			if target == pathOf(1) {
				return 302, ""
			}
			return 200, b.posts[target]
		}
		b.post(1)
		b.fault(check.FaultKill)
		b.login = later
		b.post(2, 3)
		if got := b.end(t).lost().cases; len(got) != want {
			t.Errorf("with %s: got %v", later, got)
		}
	}
}

func TestLost_ReadsWhatAReplyHasNamedOnTheSameServer(t *testing.T) {
	for server, want := range map[string]int{"": 1, "http://elsewhere": 0} {
		b := newBlog()
		for n := range 4 {
			if n == 2 {
				b.fault(check.FaultPower)
			}
			b.posts[pathOf(n)] = ""
			b.location = server + pathOf(n)
			b.call("POST /posts", "", 201, "")
		}
		b.drop(1)
		if got := b.end(t).lost().cases; len(got) != want {
			t.Errorf("at %q: got %v", server, got)
		}
	}
}

func TestJudge_HasAFindingForEachKindOfRequest(t *testing.T) {
	b := newBlog()
	read := func(n int) {
		b.post(n)
		file := fmt.Sprintf("/files/%d", n)
		b.posts[file] = ""
		b.call("GET "+file, "", 200, "")
	}
	read(1)
	read(2)
	b.fault(check.FaultPower)
	clear(b.posts)
	read(3)
	read(4)
	run := b.end(t)
	var got []string
	for _, f := range Judge(run, nil) {
		trace, _ := TraceOf(run, f)
		got = append(got, fmt.Sprint(f.Count, " ", trace.Requests[0].Name))
	}
	if want := "[2 GET /posts/{} 2 GET /files/{}]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestLost_RepeatsNothingIfClientsOnlyUseGet(t *testing.T) {
	s := newScript()
	s.serve = func(target string) (int, string) {
		t.Errorf("%s was repeated", target)
		return 404, ""
	}
	s.call("GET /add/1", "", 200, "")
	s.fault(check.FaultKill)
	s.call("GET /add/2", "", 200, "")
	s.end(t)
}
