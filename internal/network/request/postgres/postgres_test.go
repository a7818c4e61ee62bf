package postgres_test

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/parsertest"
	"whitewater/internal/network/request/postgres"
	"whitewater/internal/network/request/statement"
)

const (
	caller, callee = parsertest.Caller, parsertest.Callee
	startup        = "\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00"
	sync           = "S\x00\x00\x00\x04"
)

func message(kind, body string) string {
	return string(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+4))) + body
}

func query(text string) string { return message("Q", text+"\x00") }

func parse(name, text string) string { return message("P", name+"\x00"+text+"\x00\x00\x00") }

func execute(name string) string {
	return message("B", "\x00"+name+"\x00\x00\x00\x00\x00\x00\x00") + message("E", "\x00\x00\x00\x00\x00")
}

func extended(text string) string { return parse("", text) + execute("") }

func ready(state string) string { return message("Z", state) }

func loggedIn() *parsertest.Wire {
	w := parsertest.NewNetwork().Dial()
	w.Send(caller, startup)
	w.Send(callee, ready("I"))
	return w
}

func TestBegins(t *testing.T) {
	parsertest.WantNoForeign(t, postgres.Protocol{})
	for first, want := range map[string]bool{
		startup: true, startup[:14]: true, "\x00\x00\x00\x08\x04\xd2\x16\x2f": true, "\x00\x00\x00\x10\x04\xd2\x16\x2epid.key.": true,
		"\x00\x00\x00\x08\x04\xd2\x00\x01": false, "\x00\x00\x00\x09\x04\xd2\x16\x2f.": false, strings.Replace(startup, "user", "name", 1): false,
	} {
		if got := (postgres.Protocol{}).Begins([]byte(first), true); got != want {
			t.Errorf("%q: %v", first, got)
		}
	}
}

func TestParser_PrepareWithoutSync(t *testing.T) {
	prepare := parse("", "DO") + message("H", "")
	w := loggedIn()
	for i, text := range []string{prepare, message("1", ""), prepare, message("E", "C42601\x00\x00"), sync, ready("I")} {
		w.Send(parsertest.Side(i%2), text)
	}
	w.Want(t, "login: ok", "prepare DO: ok", "prepare DO: error 42601")
}

func TestParser_FreedStatementsLeaveRoom(t *testing.T) {
	for _, free := range []string{"deallocate NAME", "deallocate all", "discard all"} {
		w := loggedIn()
		for i := range statement.MaxPrepared + 1 {
			name := fmt.Sprint("s", i)
			if got := w.Send(caller, parse(name, "update t")+execute(name)+sync)[0].Name; got != "UPDATE t" {
				t.Fatalf("with %s, statement %d is called %s", free, i, got)
			}
			w.Send(callee, ready("I"))
			w.Send(caller, query(strings.Replace(free, "NAME", name, 1)))
			w.Send(callee, ready("I"))
		}
		w.Records()
	}
}

func TestParser_Effects(t *testing.T) {
	const ends, overwrites = request.EndsTransaction, request.MayOverwrite
	insert, done := query("insert into t"), message("C", "INSERT 0 1\x00")
	w := loggedIn()
	w.Send(caller, insert+insert+extended("insert into t on conflict do update")+sync+query("insert into t on conflict do nothing; commit"))
	w.Send(callee, done+ready("I")+done+ready("T")+done+ready("I")+done+ready("I"))
	var got []request.Effect
	for _, r := range w.Records()[1:] {
		got = append(got, request.ValuesOf(&r).Effects&(request.EndsTransaction|request.MayOverwrite))
	}
	if want := []request.Effect{ends, 0, ends | overwrites, ends | overwrites}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestParser_MarksIdentifiersButNoCredentials(t *testing.T) {
	const id = "o471108"
	run := message("B", "\x00\x00\x07"+id) + message("E", "\x00")
	for _, c := range [][3]string{ // requests, replies, and the names of those with a mark
		{query("delete from t where id = '"+id+"'") + query("commit") + query("begin"), "", "DELETE FROM t WHERE id | COMMIT after DELETE FROM t WHERE id"},
		{parse("", "update a set b = $1") + run + parse("", "update users set password = $1") + run, "", "UPDATE a"},
		{query("prepare x as update users set password = $1") + query("execute x('"+id+"')"), "", ""},
		{query("select * from t"), ready("I") + message("D", id), "SELECT FROM t"},
	} {
		w := parsertest.NewNetwork().Dial()
		w.Send(caller, message("", "\x00\x03\x00\x00user\x00"+id+"\x00\x00")+message("p", id)+c[0])
		w.Send(callee, c[1])
		if got := strings.Join(w.Marked(t, id), " | "); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}

// offered returns the code and the state that the last request of some segments could be answered with.
func offered(w *parsertest.Wire, action request.Action, segments ...string) string {
	var moments []request.Moment
	for _, segment := range segments {
		moments = append(moments, w.Send(caller, segment)...)
	}
	reply := moments[len(moments)-1].Answer(action).Reply
	w.Records()
	_, code, found := strings.Cut(reply, "\x00C")
	if !found {
		return reply
	}
	return strings.TrimRight(code[:5]+" "+reply[len(reply)-1:], " \x00")
}

func TestRefusal_BehindBegin(t *testing.T) {
	begin, update := extended("begin"), extended("update t")+sync
	if got := offered(loggedIn(), request.Refuse, begin+update); got != "57P01" {
		t.Errorf("in one segment: %q", got)
	}
	if got := offered(loggedIn(), request.Refuse, begin, update); got != "" {
		t.Errorf("behind a statement that the server has: %q", got)
	}
	if got := offered(loggedIn(), request.Throttle, update); got != "" {
		t.Errorf("throttled: %q", got)
	}
}

func TestRefusal_AbortsOnlyWhatAServerCould(t *testing.T) {
	const serializable, repeatable = "begin isolation level serializable|", "begin|set transaction isolation level repeatable read|"
	const always = "set default_transaction_isolation = 'serializable'|"
	for texts, want := range map[string]string{
		"update t":                                                      "40P01 I",
		"begin|select * from t for update":                              "40P01 E",
		"begin|select * from t for update skip locked":                  "",
		"begin|select * from t":                                         "",
		"insert into t on conflict do update":                           "40P01 I",
		"update t|insert into t":                                        "",
		"begin|insert into t":                                           "",
		"begin|update t|insert into t":                                  "40P01 E",
		"begin|update t|commit":                                         "",
		"update t; commit; update t":                                    "",
		serializable + "insert into t":                                  "40001 E",
		serializable + "update t|commit":                                "40001 I",
		serializable + "commit":                                         "",
		serializable + "commit|update t":                                "40P01 I",
		repeatable + "update t":                                         "40001 E",
		repeatable + "update t|commit":                                  "",
		always + "begin|update t|commit":                                "40001 I",
		always + "begin isolation level read committed|update t|commit": "",
		always + "reset all|insert into t":                              "",
	} {
		w, state := loggedIn(), "I"
		all := strings.Split(texts, "|")
		for _, text := range all[:len(all)-1] {
			if strings.HasPrefix(text, "begin") {
				state = "T"
			} else if text == "commit" {
				state = "I"
			}
			w.Send(caller, query(text))
			w.Send(callee, ready(state))
		}
		if got := offered(w, request.Abort, query(all[len(all)-1])); got != want {
			t.Errorf("%s: %q, want %q", texts, got, want)
		}
	}
}

func TestRefusal_DeadlockIsUsualOnlyWithALock(t *testing.T) {
	for before, want := range map[[2]string]bool{
		{"update u", "I"}:                           false,
		{"begin", "T"}:                              false,
		{"begin; select * from u", "T"}:             false,
		{"begin; update u", "T"}:                    true,
		{"begin isolation level serializable", "T"}: true, // that is no deadlock
	} {
		w := loggedIn()
		w.Send(caller, query(before[0]))
		w.Send(callee, ready(before[1]))
		w.Send(caller, query("update t set a = 1 where id = 7"))
		records := w.Records()
		if got := records[len(records)-1].Allows; slices.Contains(got, request.Abort) != want {
			t.Errorf("after %s, an update allows %v", before[0], got)
		}
	}
}

func TestRefusal_IsKnownForARareRequestOfAnOldConnection(t *testing.T) {
	w := loggedIn()
	for _, text := range append(slices.Repeat([]string{"select * from usual"}, 300), "select * from rare", "select * from rarer") {
		w.Send(caller, query(text))
		w.Send(callee, ready("I"))
	}
	records := w.Records()
	for _, r := range records[len(records)-2:] {
		if !slices.Contains(r.Allows, request.Refuse) {
			t.Errorf("%s allows %v", r.Name, r.Allows)
		}
	}
}

func TestRefusal_AbortsOnlyAWholeBatchInOneSegment(t *testing.T) {
	update := extended("update t")
	for name, segments := range map[string][]string{
		"an earlier Parse":           {parse("", "update t"), execute("") + sync},
		"no Sync":                    {update},
		"a part of the next message": {update + sync + "Q"},
		"an earlier query":           {query("select 1"), update + sync},
		"behind another statement":   {extended("select 1") + update + sync},
		"behind another batch":       {update + sync + update + sync},
		"a Close":                    {message("C", "Sx\x00") + update + sync},
	} {
		if got := offered(loggedIn(), request.Abort, segments...); got != "" {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func FuzzParser(f *testing.F) {
	f.Add(startup+query("with a as (delete from b2026) select f(1) for update"), ready("I")+message("E", "C1\x00\x00"))
	f.Add(startup+query("prepare x as update t; execute x; deallocate x; rollback to s; commit"), ready("I")+message("C", "UPDATE 0\x00"))
	f.Add(startup+extended("begin isolation level serializable")+extended("update t")+sync, ready("I"))
	parsertest.Fuzz(f, postgres.Protocol{})
}
