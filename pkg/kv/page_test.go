package kv

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"
	"testing"

	"whitewater/pkg/bearer"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// browser are the headers of a user who opens an address.
var browser = map[string]string{"Accept": "text/html,application/xhtml+xml,*/*;q=0.8", "Sec-Fetch-Site": "none", "Sec-Fetch-Mode": "navigate"}

// threeNodes returns a leader whose peer n2 follows it, and whose peer n3 does not answer.
func threeNodes(t *testing.T, options Options) *node {
	options.Ask = func(_ context.Context, peer protocol.NodeID) (string, error) {
		if peer == "n3" {
			return "", errors.New("connection refused at <b>n3</b>:7103")
		}
		return `{"url":"http://n2:8102","role":"follower","term":3,"leader":"n1","last_index":1,"commit_index":1,"applied_index":1}`, nil
	}
	n := newNode(t, options)
	n.replica.change(func() { n.replica.state.Configuration = protocol.Bootstrap([]protocol.NodeID{"n1", "n2", "n3"}) })
	return n
}

// Browsers get a page at the node's address, and curl gets JSON.
func TestPage(t *testing.T) {
	n := threeNodes(t, Options{})
	w, html := n.answer("GET", "http://127.0.0.1:8101/", browser)
	for _, part := range []string{
		"<h1>n1</h1>", "Leader n1, 2 of 3 nodes answer", `<a href="http://n2:8102/">n2</a>`,
		"<li>n3 does not answer: connection refused at &lt;b&gt;n3&lt;/b&gt;:7103.</li>",
	} {
		if w.Code != 200 || !strings.Contains(html, part) {
			t.Errorf("status %d, and the page has no %s:\n%s", w.Code, part, html)
		}
	}
	if _, json := n.answer("GET", "http://127.0.0.1:8101/", map[string]string{"Accept": "*/*"}); !strings.HasPrefix(json, `{"cluster":"c1","asked":"n1","joint":false,"quorum":true,"leader":"n1","problems":["n3 does not`) {
		t.Errorf("curl gets %s", json)
	}
	n.replica.change(func() { n.replica.state.Role, n.replica.state.Leader = protocol.Candidate, "" })
	if _, html := n.answer("GET", "http://127.0.0.1:8101/", browser); !strings.Contains(html, "No leader, so nothing can be written") {
		t.Errorf("without a leader:\n%s", html)
	}
	n.replica.change(func() { n.replica.state = raft.Status{ID: "n1"} })
	if _, html := n.answer("GET", "http://127.0.0.1:8101/", browser); !strings.Contains(html, "Not a member") {
		t.Errorf("a node that waits to be added:\n%s", html)
	}
}

// The browser runs nothing but the page's own style and script, and loads nothing from elsewhere.
func TestPage_Policy(t *testing.T) {
	w, html := threeNodes(t, Options{}).answer("GET", "http://127.0.0.1:8101/", browser)
	policy := w.Header().Get("Content-Security-Policy")
	if !strings.HasPrefix(policy, "default-src 'none'; ") || strings.Contains(policy, "unsafe") {
		t.Errorf("the policy is %s", policy)
	}
	inline := regexp.MustCompile(`(?s)<(style|script)>(.*?)</`).FindAllStringSubmatch(html, -1)
	if len(inline) != 2 {
		t.Fatalf("%d styles and scripts, want 2", len(inline))
	}
	for _, part := range inline {
		sum := sha256.Sum256([]byte(part[2]))
		if source := part[1] + "-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"; !strings.Contains(policy, source) {
			t.Errorf("the policy %s has no %s", policy, source)
		}
	}
	if loads := regexp.MustCompile(`\b(src|srcset|action)=|<link rel="stylesheet|@import|url\(`).FindString(html); loads != "" {
		t.Errorf("the page loads something: %s", loads)
	}
}

// The page may ask for itself again, and for nothing else. A user who may not see it learns why.
func TestPage_Access(t *testing.T) {
	refresh := map[string]string{"Accept": "text/html", "Sec-Fetch-Site": "same-origin", "Sec-Fetch-Mode": "cors"}
	foreign := map[string]string{"Accept": "text/html", "Sec-Fetch-Site": "same-site", "Sec-Fetch-Mode": "cors"}
	for name, test := range map[string]struct {
		method, url string
		headers     map[string]string
		token       bearer.Token
		status      int
		text        string
	}{
		"refresh":                        {"GET", "http://127.0.0.1:8101/", refresh, "", 200, "<h1>n1</h1>"},
		"keys":                           {"GET", "http://127.0.0.1:8101/v1/kv", refresh, "", 403, "web pages may not"},
		"a write":                        {"POST", "http://127.0.0.1:8101/", refresh, "", 403, "web pages may not"},
		"another port's page":            {"GET", "http://127.0.0.1:8101/", foreign, "", 403, "web pages may not"},
		"a name that leads here":         {"GET", "http://evil.example:8101/", refresh, "", 403, "neither an IP address nor localhost"},
		"a node that wants a token":      {"GET", "http://127.0.0.1:8101/", browser, "a-token-for-the-tests", 401, "raftnode status with --token-file"},
		"its keys, opened by their path": {"GET", "http://127.0.0.1:8101/v1/kv", browser, "a-token-for-the-tests", 401, `{"error":"unauthorized"`},
	} {
		n := threeNodes(t, Options{LocalOnly: test.token == "", Token: test.token})
		w, text := n.answer(test.method, test.url, test.headers)
		if w.Code != test.status || !strings.Contains(text, test.text) || test.status != 200 && strings.Contains(text, "n1") {
			t.Errorf("%s: status %d, want %d with %q and without the node's name:\n%s", name, w.Code, test.status, test.text, text)
		}
	}
}
