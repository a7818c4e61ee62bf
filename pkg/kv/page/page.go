package page

import (
	"bytes"
	"crypto/sha256"
	_ "embed" // for the files below
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

var (
	//go:embed page.html
	layout string
	//go:embed page.css
	style string
	//go:embed page.js
	script string

	pages = template.Must(template.New("page").Funcs(template.FuncMap{
		"style":  func() template.CSS { return template.CSS(style) },
		"script": func() template.JS { return template.JS(script) },
		"ago":    ago,
		"words":  func(name string) string { return strings.ReplaceAll(name, "_", "-") },
	}).Parse(layout))

	policy = fmt.Sprintf("default-src 'none'; style-src %s; script-src %s; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
		hash(style), hash(script))
)

// hash returns the Content-Security-Policy source that allows an inline style or script.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// Wanted reports whether a request is from a browser, and not from a program that reads JSON.
func Wanted(r *http.Request) bool { return strings.Contains(r.Header.Get("Accept"), "text/html") }

// view is what the template shows.
type view struct {
	Title  string
	State  string // "good", "warning" or "bad": the colour
	Reason string // why the request was refused; shown instead of the cluster

	overview.Cluster
	Self *overview.Node
}

// Write writes the status page of the node c.Asked.
func Write(w http.ResponseWriter, c overview.Cluster) {
	v := view{State: "good", Cluster: c, Self: c.Node(c.Asked)}
	switch {
	case !c.Quorum, c.Stall() != nil:
		v.State = "bad"
	case len(c.Problems) > 0:
		v.State = "warning"
	}
	v.Title = fmt.Sprintf("%s: %s", c.Asked, v.Headline())
	write(w, http.StatusOK, v)
}

// WriteRefusal tells a user of a browser why a node does not show its page.
func WriteRefusal(w http.ResponseWriter, status int, reason string) {
	write(w, status, view{Title: "raftnode", State: "bad", Reason: reason})
}

func write(w http.ResponseWriter, status int, v view) {
	var text bytes.Buffer
	if err := pages.Execute(&text, v); err != nil {
		panic(err) // only a bug in the embedded template can cause this
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	h.Set("Vary", "Accept")
	w.WriteHeader(status)
	_, _ = text.WriteTo(w) // fails only if the client has gone
}

// Headline describes the cluster's state in a few words.
func (v view) Headline() string {
	answering := 0
	for _, n := range v.Nodes {
		if n.State != nil {
			answering++
		}
	}
	switch {
	case !v.Quorum && v.Self.Suffrage == "":
		return "Not a member"
	case !v.Quorum:
		return "No leader, so nothing can be written"
	case v.Stall() != nil:
		return fmt.Sprintf("Leader %s commits nothing, so writes fail", v.Leader)
	case answering < len(v.Nodes):
		return fmt.Sprintf("Leader %s, %d of %d nodes %s", v.Leader, answering, len(v.Nodes), plural.Agree(answering, "answers", "answer"))
	case len(v.Nodes) == 1:
		return fmt.Sprintf("Leader %s, the only node", v.Leader)
	}
	return fmt.Sprintf("Leader %s, all %d nodes answer", v.Leader, len(v.Nodes))
}

// Role describes what a node does, such as "follower" or "follower, learner".
func (v view) Role(n overview.Node) string {
	role := strings.ReplaceAll(n.Role, "_", "-")
	switch n.Suffrage {
	case protocol.Voter:
		return role
	case "":
		return role + ", no member"
	}
	return role + ", " + string(n.Suffrage)
}

// ago describes the time since the last contact. Below one second it returns "now", so that the page of a healthy cluster stays still.
func ago(s *overview.State) string {
	switch {
	case s.ContactMS == nil:
		return "none"
	case *s.ContactMS < time.Second.Milliseconds():
		return "now"
	}
	return s.Contact() + " ago"
}
