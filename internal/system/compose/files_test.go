package compose

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const huge = "a text that stands for 4 GiB"

// project writes files, whose names and texts come in turn, and returns their folder.
func project(t *testing.T, files ...string) string {
	dir := filepath.Join(t.TempDir(), "shop")
	for file := range slices.Chunk(files, 2) {
		path := filepath.Join(dir, file[0])
		err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(file[1]), 0o644))
		if file[1] == huge {
			err = os.Truncate(path, 4<<30)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestLoad_ChoosesFilesAsComposeDoes(t *testing.T) {
	for _, c := range []struct{ paths, env, want string }{
		{".", "", "override"},
		{"sub", "", "override"},
		{"docker-compose.yml", "", "base"},
		{"docker-compose.yml sub/more.yaml", "WHO=me", "me"},
		{".", "COMPOSE_FILE=docker-compose.yml:sub/more.yaml\r\nWHO=you\r\n", "you"},
		{"docker-compose.yml", "COMPOSE_FILE=absent.yaml", "base"},
	} {
		dir := project(t, ".env", c.env, "docker-compose.yml", "services: {a: {image: x, user: base}}",
			"docker-compose.override.yml", "services: {a: {user: override}}", "sub/more.yaml", "services: {a: {user: $WHO}}")
		var paths []string
		for path := range strings.FieldsSeq(c.paths) {
			paths = append(paths, filepath.Join(dir, path))
		}
		if s, err := Load(paths, Options{}); err != nil || s.Roles[0].User != c.want || s.Name != "shop" {
			t.Errorf("%+v: %+v (%v)", c, s, err)
		}
	}
}

func TestLoad_Without(t *testing.T) {
	dir := project(t, "compose.yaml", `services:
  app: {image: x, depends_on: {logs: {condition: service_healthy}}}
  logs: {image: x, env_file: absent.env, pid: host, volumes: [/var/run/docker.sock:/s]}`)
	s, err := Load([]string{dir}, Options{Without: []string{"logs"}})
	if err != nil || s.Nodes != 1 || len(s.Roles[0].DependsOn) > 0 || !strings.Contains(fmt.Sprint(s.Warnings), "app: starts without logs") {
		t.Errorf("%+v (%v)", s, err)
	}
	if _, err := Load([]string{dir}, Options{Without: []string{"log"}}); !strings.Contains(fmt.Sprint(err), "choose from app, logs") {
		t.Errorf("a wrong name: %v", err)
	}
}

func TestLoad_RefusesHugeFiles(t *testing.T) {
	for _, files := range [][]string{
		{huge},
		{"services: {a: {image: x}}", ".env", huge},
		{"services: {a: {image: x}}", "compose.override.yaml", huge},
		{"services: {a: {image: x, env_file: big}}", "big", huge},
		{"services: {a: {image: x, env_file: /dev/zero}}"},
		{"x-base: &base {extends: {file: big, service: b}}\nservices: {a: {<<: *base}, b: {extends: a}}", "big", huge},
		{"name: a\n---\ninclude: [sub/c.yaml]", "sub/c.yaml", "include: [{path: [$NEXT]}]", "sub/.env", "NEXT=big", "sub/big", huge},
		{"include: [{path: c.yaml, env_file: big}]", "c.yaml", "services: {a: {image: x}}", "big", huge},
	} {
		if _, err := Load([]string{project(t, append([]string{"compose.yaml"}, files...)...)}, Options{}); !strings.Contains(fmt.Sprint(err), "larger than 4 MiB") {
			t.Errorf("%q: %.200v", files, err)
		}
	}
}

func TestLoad_FindsSecrets(t *testing.T) {
	t.Setenv("SHOP_TOKEN", "from-shell")
	s, err := Load([]string{project(t, ".env", "PASS=from-dotenv\nWORD=from-variable\nMODE=fast\nTAG=build-20240101\nADMIN_PASS=store", "a.env", "KEY=from-env-file",
		"key.txt", "from-file\n", "compose.yaml", `services:
  store:
    image: x:$TAG
    environment: [SHOP_TOKEN, "URL=pg://u:$PASS@db/$MODE", ADMIN_PASS, OTHER_PASS=literal]
    env_file: a.env
    secrets: [key, word]
secrets: {key: {file: key.txt}, word: {environment: WORD}}`)}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	const want = "[from-dotenv from-env-file from-file from-shell from-variable] map[/run/secrets/word:from-variable]"
	if got := fmt.Sprint(slices.Sorted(maps.Values(s.Secrets)), s.Roles[0].Contents); got != want {
		t.Errorf("got %s", got)
	}
}

func TestLoad_ErrorsShowNoSecret(t *testing.T) {
	for _, env := range []string{"PASS=opensesame", `PASS="opensesame`, "PA!SS=opensesame"} {
		_, err := Load([]string{project(t, ".env", env, "compose.yaml", "services: {a: {image: x, ports: [$PASS]}}")}, Options{})
		if err == nil || strings.Contains(err.Error(), "opensesame") {
			t.Errorf("%s: %v", env, err)
		}
	}
}

func TestLoad_NamesInRecordsAreNoSecrets(t *testing.T) {
	s, err := Load([]string{project(t, ".env", "PRIMARY=database-1\nROUTING_KEY=orders\nPASS=sesame", "compose.yaml", `services:
  database: {image: x, scale: 2, expose: [80], environment: [PRIMARY, PASS]}
x-whitewater:
  prometheus: {url: "http://$${listen.p80}", always: [{metric: 'lost{queue="$ROUTING_KEY"}', max: 0}]}`)}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(slices.Sorted(maps.Values(s.Secrets))); got != "[sesame]" {
		t.Errorf("got %s", got)
	}
}

func TestLoad_RefusesVariablesThatDoubleThemselves(t *testing.T) {
	doubling := "A=12345678\n" + strings.Repeat("A=$A$A\n", 60)
	for _, files := range [][]string{
		{"services: {a: {image: x}}", ".env", doubling},
		{"services: {a: {image: x, env_file: more}}", "more", doubling},
		{"services: {a: {image: x, env_file: [one, two]}}", "one", "B=1", "two", strings.Repeat("B=\"${B}${B}\"\n", 60)},
		{"include: [sub/c.yaml]", "sub/c.yaml", "services: {a: {image: x}}", "sub/.env", doubling},
	} {
		_, err := Load([]string{project(t, append([]string{"compose.yaml"}, files...)...)}, Options{})
		if !strings.Contains(fmt.Sprint(err), "grows larger than 4 MiB") {
			t.Errorf("%q: %.200v", files[0], err)
		}
	}
}

func TestLoad_RefusesTooManyIncludes(t *testing.T) {
	files := []string{"compose.yaml", "include:\n"}
	for i := range maxFiles {
		name := fmt.Sprintf("part%d.yaml", i)
		files[1] += "  - " + name + "\n"
		files = append(files, name, "services: {}")
	}
	if _, err := Load([]string{project(t, files...)}, Options{}); !strings.Contains(fmt.Sprint(err), "more than 1000 compose files") {
		t.Errorf("%.200v", err)
	}
}
