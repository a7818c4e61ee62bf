package schemas_test

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"whitewater/internal/plan"
	"whitewater/internal/system"
)

// kind is a kind of file.
type kind struct {
	name    string
	minimal string // a valid file, to which examples are added
	root    reflect.Type
	parse   func([]byte) error
	folders []string // with shipped files
}

func systems() kind {
	parse := func(text []byte) error { _, err := system.Parse("a.yaml", text); return err }
	const minimal = "name: a\ncommand: [a]\nports: [client, peer]\npeer: peer\nclient: {driver: redis, url: '${listen.client}'}\nstatus: [{run: [a], leader: x}]\n"
	return kind{"system", minimal, reflect.TypeFor[system.System](), parse, []string{"examples", "found"}}
}

func scenarios() kind {
	parse := func(text []byte) error { _, err := plan.Parse("a.yaml", text); return err }
	return kind{"scenario", "name: a\nexpect: {ok: {get: 1}}\n", reflect.TypeFor[plan.Plan](), parse, []string{"scenarios", "found", "examples/orders/e2e"}}
}

func (k kind) file() string { return k.name + ".schema.json" }

// validator returns a function that checks a YAML file against the schema.
func (k kind) validator(t *testing.T) func(text []byte) error {
	compiled, err := jsonschema.NewCompiler().Compile(k.file())
	if err != nil {
		t.Fatal(err)
	}
	return func(text []byte) error {
		var value any
		if err := yaml.Load(text, &value); err != nil {
			t.Fatalf("%v in %s", err, text)
		}
		asJSON, err := json.Marshal(value)
		if err == nil {
			value, err = jsonschema.UnmarshalJSON(bytes.NewReader(asJSON))
		}
		if err != nil {
			t.Fatalf("%v in %s", err, text)
		}
		return compiled.Validate(value)
	}
}

func TestSchemas_AcceptTheShippedFiles(t *testing.T) {
	for _, k := range []kind{systems(), scenarios()} {
		validate, files := k.validator(t), 0
		for _, folder := range k.folders {
			err := filepath.WalkDir(filepath.Join("..", folder), func(path string, _ fs.DirEntry, err error) error {
				if folder == "examples" && filepath.Base(path) == "e2e" { // it has a scenario, and no system file
					return fs.SkipDir
				}
				if err != nil || filepath.Ext(path) != ".yaml" || filepath.Base(path) == "compose.yaml" {
					return err
				}
				text, err := os.ReadFile(path)
				if err != nil || folder == "found" && k.parse(text) != nil { // that folder has both kinds
					return err
				}
				if err := validate(text); err != nil {
					t.Errorf("%s: %v", path, err)
				}
				files++
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if files < 5 {
			t.Errorf("only %d %s files were found", files, k.name)
		}
	}
}

func TestSchemas_AgreeWithTheParser(t *testing.T) {
	const sys = "name: a\ncommand: [a, 1]\nports: [c]\nclient: {driver: redis, url: a}\n"
	const scenario = "name: a\nexpect: {ok: {get: 1}}\n"
	for _, c := range []struct {
		kind        kind
		good, wrong []string
	}{
		{systems(), []string{
			sys, sys + `nodes: "3"`, sys + `volatile: "true"`, sys + "volatile: yes", sys + "peer: c", sys + "peer: [c]", sys + "failover: 1m1.5s",
			sys + "failover: 0", sys + "env: {A: 1}", sys + "env:", strings.Replace(sys, "[c]", `{c: "80"}`, 1),
			sys + "roles: {main: {nodes: 1}, spare: {nodes: rest}}\nlists: {l: {of: spare, each: a}}",
		}, []string{
			"name: a", sys + "node: 3", sys + "nodes: three", sys + "nodes: 1.5", sys + "volatile: perhaps", sys + "failover: 3", sys + "failover: -1s",
			sys + "failover: 3 seconds", sys + "first: a", sys + "ready: {htp: a}", sys + "protocol: grpc", strings.Replace(sys, "redis", "reds", 1),
			sys + "actions: {a: [{on: follower, run: [a]}]}", sys + "roles: {main: {node: 1}}",
		}},
		{scenarios(), []string{
			scenario, scenario + "timeline: [{kill: [n1, n2], if: disk}]", scenario + "timeline: [{pause: 2 followers, if: [actions.compact]}]",
			scenario + `timeline: [{repeat: {times: "2", steps: [{await: {ops: 1}}]}}]`, scenario + `load: {rate: "0.5"}`,
		}, []string{
			scenario + "timeline: [{kil: n1}]", scenario + "timeline: [{after: 1s}]", scenario + "timeline: [{kill: n1, pause: n2}]",
			scenario + "timeline: [{load: stop}]", scenario + "timeline: [{repeat: {times: 2, steps: [{await: {op: 1}}]}}]", scenario + "load: {mix: {got: 1}}",
			scenario + "timeline: [{partition: {groups: [n1, rest], mode: drop}}]", scenario + "expect_fail: {checks: [speed]}",
		}},
	} {
		validate := c.kind.validator(t)
		for i, text := range append(c.good, c.wrong...) {
			parsed, valid := c.kind.parse([]byte(text)), validate([]byte(text))
			if good := i < len(c.good); (parsed == nil) != good || (valid == nil) != good {
				t.Errorf("%s\nis good: %v\nthe parser says: %v\nthe schema says: %v", text, good, parsed, valid)
			}
		}
	}
}
