package mysql_test

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/mysql"
	"whitewater/internal/network/request/parsertest"
)

const (
	caller, callee = parsertest.Caller, parsertest.Callee
	greeting       = "\x14\x00\x00\x00\x0a8.0\x00\x01\x00\x00\x00saltsalt\x00\x00\x00"
	hello          = "\x04\x00\x00\x01\x00\x00\x00\x00"

	inTransaction, autocommit = 1, 2
)

func packet(sequence byte, body string) string {
	return string([]byte{byte(len(body)), 0, 0, sequence}) + body
}

func query(text string) string { return packet(0, "\x03"+text) }

func ok(rows, status byte) string { return packet(1, string([]byte{0, rows, 0, status, 0, 0, 0})) }

func loggedIn() *parsertest.Wire {
	w := parsertest.NewNetwork().Dial()
	w.Send(callee, greeting)
	w.Send(caller, hello)
	w.Send(callee, ok(0, autocommit))
	return w
}

func TestBegins(t *testing.T) {
	parsertest.WantNoForeign(t, mysql.Protocol{})
	for first, want := range map[string]bool{
		greeting: true, strings.Replace(greeting, "\x01\x00", "\xc3\xa4", 1): true, greeting + "more": false, greeting[:9]: false,
	} {
		if got := (mysql.Protocol{}).Begins([]byte(first), false); got != want {
			t.Errorf("%q: %v", first, got)
		}
	}
}

func TestParser_Effects(t *testing.T) {
	insert := query("insert into t")
	w := loggedIn()
	w.Send(caller, insert+insert+query("insert into t on duplicate key update"))
	w.Send(callee, ok(1, autocommit)+ok(1, inTransaction)+ok(2, inTransaction))
	var got []request.Effect
	for _, r := range w.Records()[1:] {
		got = append(got, request.ValuesOf(&r).Effects&(request.EndsTransaction|request.MayOverwrite))
	}
	if want := []request.Effect{request.EndsTransaction, 0, request.MayOverwrite}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestParser_MarksIdentifiersButNoCredentials(t *testing.T) {
	const id = "o471108"
	eof := packet(3, "\xfe\x00\x00\x00\x00")
	execute, columns := packet(0, "\x17\xff\xff\xff\xff\x07"+id), packet(2, "\x00")+packet(1, "\x01")+packet(2, "\x03def")+eof
	read, long := query("select * from t"), "\x32"+strings.Repeat("x", 0x32)
	for _, c := range [][3]string{ // requests, replies, and the names of those with a mark
		{query("update a set b = '"+id+"'") + query("create user u identified by '"+id+"'"), "", "UPDATE a"},
		{packet(0, "\x16update a set b = ?") + execute + packet(0, "\x16update u set password = ?") + execute, "", "UPDATE a"},
		{read, columns + packet(4, "\x07"+id) + eof, "SELECT FROM t"},
		{read, columns + packet(4, "\x07"+id+"\xfb"+long) + eof, "SELECT FROM t"},
		{read, columns + packet(4, "\x07"+id+long) + eof, "SELECT FROM t"},
	} {
		w := parsertest.NewNetwork().Dial()
		w.Send(callee, greeting)
		w.Send(caller, packet(1, "\x00\x00\x00\x00"+id)+c[0])
		w.Send(callee, c[1])
		if got := strings.Join(w.Marked(t, id), " | "); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}

func TestRefusal_AbortsOnlyWhatAServerCould(t *testing.T) {
	update, insert, closing := query("update t"), query("insert into t"), packet(0, "\x19\x01\x00\x00\x00")
	for _, c := range []struct {
		before   string // is answered within a transaction
		segments []string
		want     bool
	}{
		{"begin", []string{update}, true},
		{"update t", []string{insert}, true},
		{"begin", []string{insert}, false},
		{"update t", []string{query("commit")}, false},
		{"update t", []string{query("select * from t")}, false},
		{"begin", []string{query("update t; commit")}, false},
		{"xa start 'a'", []string{update}, false},
		{"begin", []string{update[:6], update[6:]}, false},
		{"begin", []string{closing + update}, false},
		{"begin", []string{update + closing}, false},
		{"begin", []string{insert, update}, false},
	} {
		w := loggedIn()
		w.Send(caller, query(c.before))
		w.Send(callee, ok(1, inTransaction))
		var moments []request.Moment
		for _, segment := range c.segments {
			moments = w.Send(caller, segment)
		}
		if got := moments[0].Answer(request.Abort); (got.Instead != "") != c.want {
			t.Errorf("%q after %s: %q", c.segments, c.before, got.Instead)
		}
		w.Records()
	}
}

func TestRefusal_DeadlockIsUsualOnlyWithALock(t *testing.T) {
	for before, want := range map[string]bool{"begin": false, "select * from t": false, "update u": true} {
		w := loggedIn()
		w.Send(caller, query(before))
		w.Send(callee, ok(1, inTransaction))
		if got := w.Send(caller, query("update t set a = 1 where id = 7"))[0].Answer(request.Abort); !got.IsPossible() || got.IsUsual() != want {
			t.Errorf("after %s: %+v", before, got)
		}
		w.Records()
	}
}

func TestRefusal_WaitsForAllOfALongHiddenReply(t *testing.T) {
	w := loggedIn()
	defer w.Records()
	w.Send(caller, packet(0, "\x16select * from t where a > ? for share"))
	w.Send(callee, packet(1, "\x00\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"))
	refusal := w.Send(caller, packet(0, "\x17\x01\x00\x00\x00\x00\x01\x00\x00\x00\x00\x01"))[0].Answer(request.Abort)
	const eof = "\xfe\x00\x00\x01\x00"
	for _, rows := range []int{0, 251, 252, 253, 600} {
		answer := ok(0, autocommit) + ok(0, inTransaction) + packet(1, "\x01") + packet(2, "\x03def") + packet(3, eof)
		for i := range rows {
			answer += packet(byte(4+i), "\x00\x00\x07")
		}
		answer += packet(byte(4+rows), eof)
		if refusal.IsWhole([]byte(answer)) || !refusal.IsWhole([]byte(answer+ok(0, autocommit))) {
			t.Errorf("with %d rows, the answer must end with that to the last ROLLBACK", rows)
		}
	}
}

func FuzzParser(f *testing.F) {
	f.Add(hello+query("prepare x from 'update t'; execute x; drop prepare x"), greeting+ok(0, autocommit)+ok(0, autocommit))
	f.Add(hello+packet(0, "\x16update t")+packet(0, "\x17\xff\xff\xff\xff\x00\x01\x00\x00\x00\x00\x01"), greeting+ok(0, autocommit)+ok(1, 0))
	parsertest.Fuzz(f, mysql.Protocol{})
}
