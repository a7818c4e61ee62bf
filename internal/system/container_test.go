package system

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
)

const imageFile = "name: a\nports: {client: 1}\nclient: {driver: redis, url: 'redis://${listen.client}'}\n"

// pinnedSystem returns a system as a run's folder gives it back, with an image for each name.
func pinnedSystem(t *testing.T, text string) *System {
	t.Helper()
	s, err := Parse("/here/a.yaml", []byte(imageFile+text))
	if err != nil {
		t.Fatal(err)
	}
	for _, keys := range s.Images() {
		keys.Pinned = &Pinned{
			ID: "sha256:1", Digest: "sha256:2", Entrypoint: []string{"enter"}, Command: []string{keys.Image, "${HOME}$${name}"}, StopSignal: "SIGINT",
			Healthcheck: &Healthcheck{Test: []string{"CMD-SHELL", "ping ${HOST}"}, Interval: yamlfile.Duration(10 * time.Second), Retries: 2},
		}
	}
	stored, err := s.Marshal()
	if err == nil {
		s, err = Unmarshal(stored)
	}
	if err != nil {
		t.Fatal(err)
	}
	s.SetHere("/here")
	return s
}

func TestContainer_Command(t *testing.T) {
	for text, want := range map[string]string{
		"image: db": "[enter db ${HOME}$${name}] SIGINT",
		"image: db\ncommand: [--name, '${name}']":                                         "[enter --name n1] SIGINT",
		"image: db\nentrypoint: [own]\nstop_signal: SIGHUP":                               "[own] SIGHUP",
		"image: db\nentrypoint: []\ncommand: [own]":                                       "[own] SIGINT",
		"image: db\nroles: {one: {nodes: 1, image: new, args: [-v]}}":                     "[enter new ${HOME}$${name} -v] SIGINT",
		"image: db\nroles: {one: {command: [work], entrypoint: [tini], ports: [client]}}": "[tini work] SIGINT",
		"command: [host]\nroles: {one: {image: db, ports: [client]}}":                     "[enter db ${HOME}$${name}] SIGINT",
	} {
		s := pinnedSystem(t, text)
		n := s.tryNode(0, nil)
		if got := fmt.Sprint(append([]string{n.Program}, n.Args...), " ", s.Of(0).StopSignal); got != want || !s.Machines || len(s.Programs()) > 0 {
			t.Errorf("%s\nruns %s, want %s; it has machines: %v, and needs %v of the host", text, got, want, s.Machines, s.Programs())
		}
	}
}

func TestContainer_Healthcheck(t *testing.T) {
	for text, want := range map[string]string{
		"": "[/bin/sh -c ping ${HOST}] 30s 1m20s",
		"healthcheck: {test: [CMD, ping, '${name}'], timeout: 1s, start_period: 1m}": "[ping n1] 1s 1m22s",
		"healthcheck: {test: ping -q, interval: 1s, timeout: 1s}":                    "[/bin/sh -c ping -q] 1s 20s",
		"ready: {within: 5s}":          "[/bin/sh -c ping ${HOST}] 30s 5s",
		"healthcheck: {disable: true}": "[] 0s 0s",
		"healthcheck: {test: [NONE]}":  "[] 0s 0s",
		"ready: {output: up}":          "[] 0s 0s",
	} {
		r := pinnedSystem(t, "image: db\n"+text).tryNode(0, nil).Ready
		if got := fmt.Sprint(words(r.Run), time.Duration(r.Timeout), time.Duration(r.Within)); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

func TestContainer_Volumes(t *testing.T) {
	s := pinnedSystem(t, `roles:
  viewer: {image: v, volumes: ["a:/a", "b:/b", "own:/own"]}
  reader: {image: r, volumes: ["a:/a:ro"]}
  one: {image: db, ports: [client], volumes: ["a:/data"]}
  two: {image: db, count: 2, volumes: ["/anonymous/", "b:/x", "c:/c", "./conf:/x:ro,z"]}`)
	want := []Volume{{Target: "/anonymous"}, {Name: "c", Target: "/c"}, {HostPath: "/here/conf", Target: "/x", ReadOnly: true}}
	if got := s.VolumesOf(s.Of(4).Container); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	keeper := func(name string, i int) int {
		node, _ := s.Home(Volume{Name: name}, i, 5)
		return node
	}
	if got := []int{keeper("a", 0), keeper("a", 1), keeper("a", 2), keeper("b", 0), keeper("c", 4)}; !slices.Equal(got, []int{2, 2, 2, 0, 4}) {
		t.Errorf("the keepers are %v", got)
	}
	portable := s.Portable().Roles[3]
	if portable.Volumes[3] != "${here}/./conf:/x:ro,z" || portable.Pinned.Digest != "" || portable.Pinned.ID == "" || s.Roles[3].Volumes[3][0] != '.' {
		t.Errorf("the portable form of %v is %v, %+v", s.Roles[3].Volumes, portable.Volumes, portable.Pinned)
	}
}

func TestContainer_Mistakes(t *testing.T) {
	for text, want := range map[string]string{
		"command: [a]\nvolumes: [/a]":                  "volumes: needs image or build",
		"image: a\nvolumes: ['a:b']":                   "the node's path must be below /",
		"image: a\nvolumes: ['a:/']":                   "the node's path must be below /",
		"image: a\nvolumes: ['a/b:/c']":                "a path that begins with . or /",
		"image: a\nvolumes: ['a:/b:shared']":           "write ro or rw",
		"image: a\ntmpfs: /a:size=1m":                  "without options",
		"image: a\nworking_dir: app":                   "begins with /",
		"image: a\npull_policy: daily":                 "choose from missing, always, never",
		"image: a\nmachines: false":                    "nodes in images: write machines: true",
		"image: a\nordinary_user: true":                "write user instead",
		"image: a\nhealthcheck: {test: [ping, -q]}":    "a list such as [CMD",
		"image: a\nvary: {fast: {args: [-f]}}":         "would replace the image's command",
		"build: {file: a}":                             `unknown key "file"`,
		"roles: {a: {nodes: 1, build: .}}":             "command: missing",
		"image: a\nroles: {a: {pull_policy: missing}}": "needs image or build",
	} {
		if _, err := Parse("a.yaml", []byte(imageFile+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\n%v, want %s", text, err, want)
		}
	}
}
