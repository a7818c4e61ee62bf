package system

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

const withActions = `name: x
ports: [client]
command: [x]
client: {driver: etcd, url: "http://${listen.client}"}
lists: {gone: {of: removed, each: "${name}"}, now: {of: members, each: "${number}"}}
actions:
`

func TestCall_Placeholders(t *testing.T) {
	s, err := Parse("f", []byte(withActions+`  tidy: [{run: [x], save: {id: body}}, {send: "POST /${name}/${id}", body: "${on.name} ${url} ${gone} ${now}"}]`))
	if err != nil {
		t.Fatal(err)
	}
	c := Cluster{Members: []string{"n1", "n3"}}
	for _, name := range []string{"n1", "n2", "n3"} {
		c.Nodes = append(c.Nodes, Place{Name: name, Listen: map[string]string{"client": name + ":1"}})
	}
	got := s.Call(c, s.Actions["tidy"][1], Arguments{On: "n1", Target: "n2", Removed: []string{"n2", "n3"}, Saved: map[string]string{"id": "7"}})
	if got.Send != "POST http://n1:1/n2/7" || got.Body != "n1 http://n2:1 n2,n3 1,3" {
		t.Errorf("got %+v", got)
	}
	if !s.Has(Can("tidy"), Upkeep) || s.Has(Can(ActionAdd)) {
		t.Error("the abilities are not those of the file")
	}
}

func TestParse_MistakesInActions(t *testing.T) {
	for action, want := range map[string]string{
		`a: []`:                                      "has no calls",
		`a: [{send: POST /x, run: [x]}]`:             "exactly one of",
		`a: [{send: /x}]`:                            "write a method",
		`a: [{send: "POST /${id}"}]`:                 "id",
		`a: [{send: POST /x, ok: staus == 200}]`:     "unknown name staus",
		`a: [{send: POST /x, on: follower}]`:         "choose from target, leader",
		`a: [{send: POST /x, save: {name: json.a}}]`: "no placeholder has",
		`remove: [{process: start}]`:                 "the action add can have start",
	} {
		if _, err := Parse("f", []byte(withActions+"  "+action)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", action, err, want)
		}
	}
}

// The released file of raftnode has no actions, but could do all that today's file describes.
func TestUpgrade_KeepsActions(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/releases/e5366d0a.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range archive.Files {
		if strings.HasSuffix(f.Name, "raftnode.yaml") {
			old, err := Parse(f.Name, f.Data)
			if err != nil {
				t.Fatal(err)
			}
			now := (*System)(nil).OrDefault()
			if !reflect.DeepEqual([]any{old.Actions, old.Lists, old.Up}, []any{now.Actions, now.Lists, now.Up}) {
				t.Errorf("got %+v, want %+v", old, now)
			}
			return
		}
	}
	t.Fatal("the release has no raftnode.yaml")
}
