package system_test

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/system"
)

const withoutLoad = "name: shop\nnodes: 2\nports: [http]\ncommand: [shop]\n"

func TestTests_Forms(t *testing.T) {
	const client = "client: {driver: redis, url: \"redis://${listen.http}\"}\n"
	for _, c := range []struct {
		keys, flag, folder string
		clients            bool
	}{
		{"tests: checks", "", "/shop/checks", false},
		{"tests: {folder: \"${here}/../all\", parallel: \"2\"}", "", "/shop/../all", false},
		{"", "/a/${b}", "/a/${b}", false},
		{"tests: {parallel: 2}", "/a", "/a", false},
		{client + "tests: checks", "", "/shop/checks", true},
		{client + "tests: {folder: /a, alone: true}", "", "/a", false},
		{client, "", "", true},
	} {
		s, err := system.ParseWithTests("/shop/s.yaml", []byte(withoutLoad+c.keys), c.flag)
		if err != nil {
			t.Fatalf("%s: %v", c.keys, err)
		}
		text, _ := s.Marshal()
		stored, err := system.Unmarshal(text)
		if stored.SetHere("/shop"); err != nil || stored.TestsFolder() != c.folder || stored.Has(system.Clients) != c.clients {
			t.Errorf("%s: folder %s, clients %v (%v)", c.keys, stored.TestsFolder(), stored.Has(system.Clients), err)
		}
	}
	for keys, want := range map[string]string{
		"":                                     "client: missing: the system needs a load",
		"tests:":                               "tests: missing",
		"tests: {folder: a, paralel: 2}":       `unknown key "paralel"`,
		"tests: {folder: a, parallel: 65}":     "must be from 0 to 64",
		"tests: {folder: a, env: {A: '${b}'}}": "tests env A",
		"tests: {folder: a, env: {A=B: c}}":    "name of a variable",
	} {
		if _, err := system.Parse("s.yaml", []byte(withoutLoad+keys)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", keys, err, want)
		}
	}
}

func TestTests_EnvOfServices(t *testing.T) {
	const shop = "name: shop\nroles: {db: {command: [db]}, api: {command: [api], ports: [http]}}\ntests: {folder: a, env: {A: '${port.http}'}}"
	if _, err := system.Parse("s.yaml", []byte(shop)); err == nil || !strings.Contains(err.Error(), "db has no port http") {
		t.Errorf("a port that the first node lacks: %v", err)
	}
	if _, err := system.Parse("s.yaml", []byte(strings.Replace(shop, "${", "${api.", 1))); err != nil {
		t.Error(err)
	}
}

func TestTests_Env(t *testing.T) {
	s, err := system.Parse("s.yaml", []byte(withoutLoad+"tests: {folder: a, env: {URL: 'http://${n2.listen.http}'}}"))
	if err != nil {
		t.Fatal(err)
	}
	c := system.Cluster{First: 2, Members: []string{"n1", "n2"}}
	for i, host := range []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"} {
		c.Nodes = append(c.Nodes, system.Place{Name: "n" + string(rune('1'+i)), Host: host, Listen: map[string]string{"http": host + ":80"}})
	}
	env := s.TestsEnv(c)
	for _, want := range []string{
		"WHITEWATER_NODES=n1,n2", "WHITEWATER_ADDR_HTTP=10.0.0.1:80,10.0.0.2:80", "WHITEWATER_N3_HOST=10.0.0.3", "WHITEWATER_N1_PORT_HTTP=80", "URL=http://10.0.0.2:80",
	} {
		if !slices.Contains(env, want) {
			t.Errorf("%s is not in %v", want, env)
		}
	}
}
