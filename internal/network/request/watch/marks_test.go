package watch

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/network/request"
)

func resp(command string) string {
	text := fmt.Sprintf("*%d\r\n", len(strings.Fields(command)))
	for word := range strings.FieldsSeq(command) {
		text += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
	}
	return text
}

func TestWatcher_MarksIdentifiersButNoCredentials(t *testing.T) {
	const id = "o471108"
	put := func(target, header, body string) string {
		return fmt.Sprintf("PUT %s HTTP/1.1\r\nCookie: %s\r\nContent-Length: %d\r\n\r\n%s", target, header, len(body), body)
	}
	h2 := func(kind, stream byte, body string) string {
		return string([]byte{0, 0, byte(len(body)), kind, 4 * kind, 0, 0, 0, stream}) + body
	}
	const preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	open := func(stream byte, path string) string {
		return h2(1, stream, fmt.Sprintf("\x83\x04%c%s", len(path), path))
	}
	for _, c := range [][3]string{ // requests, replies, and the names of those with a mark
		{preface + open(1, "/a") + open(3, "/b?k="+id) + open(5, "/c") + h2(0, 1, id), h2(0, 5, id), "POST /a | POST /c"},
		{preface + open(1, "/a/"+id) + open(3, "/b") + h2(0, 3, id) + h2(0, 3, "password"), "", "POST /a/{}"},
		{put("/a/"+id, "", "") + put("/b", "", `{"id":"`+id+`"}`), "", "PUT /a/{} | PUT /b"},
		{put("/a", "", ""), "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n" + id, "PUT /a"},
		{put("/a?k="+id, id, "") + put("/login", "", id) + put("/b", "", id+" Password") + put("/c", "", "API_KEY="+id), "", ""},
		{put("/a", "", strings.Repeat(" ", request.MaxScanned)+id), "", ""},
		{resp("LPOP q") + resp("auth "+id) + resp("HELLO 3 AUTH me "+id) + resp("GET task-meta-"+id), resp(id), "LPOP q | GET {}"},
	} {
		w, tally := newNetwork().dial(), request.NewTally()
		w.send(caller, []byte(c[0]))
		w.send(callee, []byte(c[1]))
		w.story()
		var marked []string
		for _, r := range w.records {
			if r = tally.Add(r); slices.Contains(r.Marks, request.TokenOf([]byte(id)).Mark(tally.Summary().Key)) {
				marked = append(marked, r.Name)
			}
			if line, _ := json.Marshal(r); strings.Contains(string(line), id) {
				t.Errorf("a value is stored: %s", line)
			}
		}
		want(t, strings.Join(marked, " | "), c[2])
	}
}

func TestWatcher_TellsReuseFromAPipeline(t *testing.T) {
	w := newNetwork().dial()
	for _, text := range []string{resp("PING") + resp("PING"), resp("PING")} {
		w.clock += int64(time.Second)
		w.send(caller, []byte(text))
	}
	if w.story(); w.records[0].Behind != 0 || w.records[1].Behind != 0 || w.records[2].Behind < time.Second {
		t.Errorf("%+v", w.records)
	}
}
