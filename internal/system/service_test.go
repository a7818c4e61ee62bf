package system

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

const shop = `
name: shop
env: {LEVEL: debug}
client: {driver: redis, url: "redis://${listen.http}"}
lists: {apis: {of: api, each: "${name}=${addr.http}"}}
roles:
  db: {command: [db], ports: {sql: 5432}, hostname: db.internal, aliases: store}
  migrate: {command: [migrate, "${db.addr.sql}"], once: true, depends_on: {db: healthy}}
  api:
    count: "2"
    command: [api, "${number}/${size}", "${port.http}"]
    ports: [http]
    depends_on: {migrate: completed}
    processes: {front: {command: [front], ports: [http]}}
  order-worker: {command: [worker, "${apis}", "${api-2.name}"], data: false, restart: on-failure, depends_on: [db]}
`

func TestServices_HaveTheirOwnNamesCommandsAndPorts(t *testing.T) {
	s, err := Parse("shop.yaml", []byte(shop))
	if err != nil {
		t.Fatal(err)
	}
	var commands, served []string
	for i, name := range NodeNames(s, s.Nodes) {
		n := s.tryNode(i, nil)
		commands = append(commands, name+": "+strings.Join(slices.Concat(n.Env, []string{n.Program}, n.Args), " "))
		if s.Serves(i) {
			served = append(served, name+" "+s.Of(i).Server())
		}
	}
	for what, c := range map[string][2]any{
		"commands": {commands, []string{
			"db: LEVEL=debug db", "migrate: LEVEL=debug migrate 192.0.2.1:1", "api-1: LEVEL=debug api 1/2 1", "api-2: LEVEL=debug api 2/2 1",
			"order-worker: LEVEL=debug worker api-1=192.0.2.1:1,api-2=192.0.2.1:1 api-2",
		}},
		"served":     {served, []string{"api-1 front", "api-2 front"}},
		"ports":      {s.Of(0).MachinePorts(), map[string]int{"sql": 5432}},
		"host names": {[][]string{s.HostNames(0), s.HostNames(3)}, [][]string{{"db.internal", "db", "store"}, {"api-2", "api"}}},
		"a list":     {s.Roles[3].DependsOn, Dependencies{"db": Started}},
		"programs":   {s.Programs(), []string{"db", "migrate", "api", "worker", "front"}},
	} {
		if !reflect.DeepEqual(c[0], c[1]) {
			t.Errorf("%s: got %q, want %q", what, c[0], c[1])
		}
	}
	if !s.Machines || !s.Has(Services, Peers, Data, Processes, HasRole("order-worker"), HasRole("api-2")) {
		t.Error("an ability is missing")
	}
	for _, a := range []Ability{Copies, Majority, Elections, HasRole("api-3")} {
		if s.Has(a) {
			t.Errorf("it has %s", a)
		}
	}
	text, err := s.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := Parse("shop.yaml", text); err != nil || !reflect.DeepEqual(again, s) {
		t.Errorf("it is not read back (%v):\n%s", err, text)
	}
}

func TestServices_Mistakes(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"{db: healthy}", "{api: healthy}", "api waits for migrate, which waits for api, so none of them can start"},
		{"{db: healthy}", "{db: completed}", "db never completes"},
		{"{migrate: completed}", "{migrate: healthy}", "write completed"},
		{"[db]}", "[cache]}", "unknown service: choose from db, migrate"},
		{"${db.addr.sql}", "${addr.sql}", "needs the port sql of migrate"},
		{"of: api, ", "", "needs the port http of db"},
		{"${name}=", "${apis}", "unknown placeholder ${apis}"},
		{"command: [db], ", "", "roles db command: missing"},
		{`"2"`, "62", "65: must be from 1 to 64"},
		{`"2"`, "999999999999", "must be from 1 to 64"},
		{"name: shop", "name: shop\nnodes: 3", "the services have 5 nodes"},
		{"name: shop", "name: shop\nmachines: false", "db has a host name of its own: write machines: true"},
		{"name: shop", "name: shop\nfixed_leader: db", "is for copies of one program"},
		{"order-worker:", "leader:", "use another name"},
		{"order-worker:", "api-1:", "api-1 is also a name of the service api"},
		{"db.internal", "'db internal'", "write a host name"},
		{"on-failure", "sometimes", "unknown policy"},
		{"once: true", "once: true, restart: always", "write on-failure"},
		{"${listen.http}", "${api.listen.http}", "remove the service's name"},
		{"db: {command", "db: {nodes: [1], command", "only a service has this key"},
	} {
		if _, err := Parse("shop.yaml", []byte(strings.Replace(shop, c.old, c.new, 1))); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q: got %v, want %q", c.new, err, c.want)
		}
	}
}

func TestNodes_MoreThanNineNeedMachines(t *testing.T) {
	const many = "name: many\nnodes: 32\nports: [a]\ncommand: [x, '${n32.host}']\nclient: {driver: redis, url: 'redis://${listen.a}'}\n"
	if _, err := Parse("many.yaml", []byte(many)); err == nil || !strings.Contains(err.Error(), "the proxy connects at most 9: write machines: true") {
		t.Errorf("without machines: %v", err)
	}
	if s, err := Parse("many.yaml", []byte(many+"machines: true\n")); err != nil || s.LeastNodes() != 32 {
		t.Errorf("with machines: %v", err)
	}
}
