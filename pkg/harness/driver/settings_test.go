package driver

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/pkg/harness/load"
)

func TestSpec_With(t *testing.T) {
	mongo, redis := Spec{Driver: nameMongoDB, URL: "u", ReadConcern: "local"}, Spec{Driver: nameRedis, Wait: 1}
	if got, err := mongo.With("write_concern=1"); err != nil || newMongoConcerns(got) != (mongoConcerns{write: 1, read: "local"}) || got.URL != "u" {
		t.Errorf("%+v, %v", got, err)
	}
	if got, err := redis.With("wait=0"); err != nil || got.Wait != 0 {
		t.Errorf("%+v, %v", got, err)
	}
	for setting, want := range map[string]string{
		"write_concern=0": "from 1 to 9", "read_concern=fast": "linearizable", "wait=1": "only the driver redis", "reads=after-sync": "primary",
		"driver=etcd": "KEY=VALUE", "reads": "KEY=VALUE",
	} {
		if _, err := mongo.With(setting); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want an error with %q", setting, err, want)
		}
	}
}

func TestDrivers_RefuseWithoutAServer(t *testing.T) {
	address := serveOnce(t, "") // it closes each connection
	for name, url := range map[string]string{namePostgres: "postgres://postgres@" + address, nameMongoDB: "mongodb://" + address, nameZooKeeper: address} {
		d, _ := open(t, Spec{Driver: name}, url)
		if reply := newClient(t, d, url).try(&load.Operation{Kind: load.Put, Key: "k", Input: "v"}); reply.Outcome != load.Refused {
			t.Errorf("%s: %+v", name, reply)
		}
		if answer, err := d.(Asker).Ask(t.Context(), url, "{  }"); err == nil {
			t.Errorf("%s answers %v", name, answer)
		}
	}
}

func TestFieldsOfLines(t *testing.T) {
	text := "# Title\r\nNode count: 5\r\nZxid: 0x100000002\nzk_avg\t0.5\nid:12e3\nversion:7.0.15\n"
	want := map[string]any{"node_count": 5, "Node count": 5, "zxid": 1<<32 + 2, "Zxid": 1<<32 + 2, "zk_avg": 0.5, "id": "12e3", "version": "7.0.15", "reply": text}
	if diff := cmp.Diff(want, fieldsOfLines(text, ":\t")); diff != "" {
		t.Error(diff)
	}
}
