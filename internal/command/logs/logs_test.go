package logs

import (
	"strings"
	"testing"

	"whitewater/internal/cluster/host"
)

func TestPrint(t *testing.T) {
	folder, long := host.Folder(t.TempDir()), strings.Repeat("x", 2*blockSize)
	write := func(name, text string) {
		if err := folder.Write(name, text); err != nil {
			t.Fatal(err)
		}
	}
	write("db/stdout.log", "one\nfour\n")
	write("db/stderr.log", "two\n")
	write("api/stdout.log", "three\n\x1b[31mfive\a\t.")
	write("big/stdout.log", "a\n\n"+long+"\n")
	write("printed.jsonl", `{"file":"db/stdout.log","bytes":6}
{"file":"db/stderr.log","bytes":4}
{"file":"api/stdout.log","bytes":6}
`)
	asked := 0
	follow := func() bool {
		asked++
		write("new/stderr.log", "begun, ended\n"[:6*asked+1])
		return asked < 2
	}
	for want, o := range map[string]Options{
		"db   | one\ndb   | two\napi  | three\ndb   | four\napi  | five\t.\n": {Nodes: []string{"db", "api"}, Tail: All, Terminal: true},

		"two\nfour\n":           {Nodes: []string{"db"}, Tail: 2, NoPrefix: true},
		"one\ntwo\nfour\n":      {Nodes: []string{"db"}, Tail: 9, NoPrefix: true},
		"\x1b[31mfive\a\t.\n":   {Nodes: []string{"api"}, Tail: 1, NoPrefix: true},
		"\n" + long + "\n":      {Nodes: []string{"big"}, Tail: 2, NoPrefix: true},
		"new  | begun, ended\n": {Nodes: []string{"db", "new"}, Follow: follow},
	} {
		var got strings.Builder
		o.Folder = string(folder)
		if err := Print(t.Context(), o, &got); err != nil || got.String() != want {
			t.Errorf("%+v: got %.200q (%v), want %.200q", o, &got, err, want)
		}
	}
}
