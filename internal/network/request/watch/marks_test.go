package watch

import (
	"encoding/binary"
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
	pg := func(kind, body string) string {
		return string(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+5))) + body + "\x00"
	}
	login, run := pg("", "\x00\x03\x00\x00user\x00"+id)+pg("p", id), pg("B", "\x00\x00\x07"+id)+pg("E", "")
	my := func(sequence byte, body string) string { return string([]byte{byte(len(body)), 0, 0, sequence}) + body }
	greeting, hello, eof := my(0, "\x0a8\x00"), my(1, "\x00\x00\x00\x00"+id), my(3, "\xfe\x00\x00\x00\x00")
	execute, columns := my(0, "\x17\xff\xff\xff\xff\x07"+id), my(2, "\x00")+my(1, "\x01")+my(2, "\x03def")+eof
	h2 := func(kind, stream byte, body string) string {
		return string([]byte{0, 0, byte(len(body)), kind, 4 * kind, 0, 0, 0, stream}) + body
	}
	const preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	open := func(stream byte, path string) string {
		return h2(1, stream, fmt.Sprintf("\x83\x04%c%s", len(path), path))
	}
	for _, c := range [][4]string{ // requests, replies, the names of those with a mark, and the server's greeting
		{hello + my(0, "\x03update a set b = '"+id+"'") + my(0, "\x03create user u identified by '"+id+"'"), "", "UPDATE a", greeting},
		{hello + my(0, "\x16update a set b = ?") + execute + my(0, "\x16update u set password = ?") + execute, "", "UPDATE a", greeting},
		{hello + my(0, "\x03select * from t"), columns + my(4, "\x07"+id) + eof, "SELECT FROM t", greeting},
		{hello + my(0, "\x03select * from t"), columns + my(4, "\x07"+id+"\xfb\x32"+strings.Repeat("x", 0x32)) + eof, "SELECT FROM t", greeting},
		{hello + my(0, "\x03select * from t"), columns + my(4, "\x07"+id+"\x32"+strings.Repeat("x", 0x32)) + eof, "SELECT FROM t", greeting},
		{preface + open(1, "/a") + open(3, "/b?k="+id) + open(5, "/c") + h2(0, 1, id), h2(0, 5, id), "POST /a | POST /c"},
		{preface + open(1, "/a/"+id) + open(3, "/b") + h2(0, 3, id) + h2(0, 3, "password"), "", "POST /a/{}"},
		{put("/a/"+id, "", "") + put("/b", "", `{"id":"`+id+`"}`), "", "PUT /a/{} | PUT /b"},
		{put("/a", "", ""), "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n" + id, "PUT /a"},
		{put("/a?k="+id, id, "") + put("/login", "", id) + put("/b", "", id+" Password") + put("/c", "", "API_KEY="+id), "", ""},
		{put("/a", "", strings.Repeat(" ", request.MaxScanned)+id), "", ""},
		{resp("LPOP q") + resp("auth "+id) + resp("HELLO 3 AUTH me "+id) + resp("GET task-meta-"+id), resp(id), "LPOP q | GET {}"},
		{login + pg("Q", "delete from t where id = '"+id+"'") + pg("Q", "commit") + pg("Q", "begin"), "", "DELETE FROM t WHERE id | COMMIT after DELETE FROM t WHERE id"},
		{login + pg("P", "\x00update a set b = $1") + run + pg("P", "\x00update users set password = $1") + run, "", "UPDATE a"},
		{login + pg("Q", "select * from t"), pg("Z", "") + pg("D", id), "SELECT FROM t"},
	} {
		w, tally := newNetwork().dial(), request.NewTally()
		if c[3] != "" {
			w.send(callee, []byte(c[3]))
		}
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
