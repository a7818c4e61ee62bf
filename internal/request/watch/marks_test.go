package watch

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/request"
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
	pg := func(kind, body string) string {
		return string(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+5))) + body + "\x00"
	}
	login, run := pg("", "\x00\x03\x00\x00user\x00"+id)+pg("p", id), pg("B", "\x00\x00\x07"+id)+pg("E", "")
	for _, c := range [][3]string{ // requests, replies, and the names of those with a mark
		{put("/a/"+id, "", "") + put("/b", "", `{"id":"`+id+`"}`), "", "PUT /a/{} | PUT /b"},
		{put("/a", "", ""), "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n" + id, "PUT /a"},
		{put("/a?k="+id, id, "") + put("/login", "", id) + put("/b", "", id+" Password") + put("/c", "", "API_KEY="+id), "", ""},
		{put("/a", "", strings.Repeat(" ", request.MaxScanned)+id), "", ""},
		{resp("LPOP q") + resp("auth "+id) + resp("HELLO 3 AUTH me "+id) + resp("GET task-meta-"+id), resp(id), "LPOP | GET"},
		{login + pg("Q", "delete from t where id = '"+id+"'") + pg("Q", "commit") + pg("Q", "begin"), "", "DELETE FROM t WHERE id | COMMIT after DELETE FROM t WHERE id"},
		{login + pg("P", "\x00update a set b = $1") + run + pg("P", "\x00update users set password = $1") + run, "", "UPDATE a"},
		{login + pg("Q", "select * from t"), pg("Z", "") + pg("D", id), "SELECT FROM t"},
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
