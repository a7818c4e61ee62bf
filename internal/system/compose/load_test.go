package compose

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/system"
)

// load reads a compose file. "others" are names and texts of files beside it, in turn.
func load(t *testing.T, text string, o Options, others ...string) (*system.System, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	for files := append(others, "c.yaml", text); len(files) > 0; files = files[2:] {
		if err := os.WriteFile(files[0], []byte(files[1]), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if !Is([]byte(text)) {
		t.Errorf("not taken for a compose file: %s", text)
	}
	return Load([]string{"c.yaml"}, o)
}

const shop = `name: my_shop
services:
  api:
    build: {context: ., args: {A: b}}
    deploy: {replicas: "2"}
    command: sh -c 'echo $${X:-$${Y}} ${TAG}'
    env_file: api.env
    environment: [FROM_SHELL, UNSET_HERE]
    expose: [80]
    depends_on: {db: {condition: service_healthy}, job: {condition: service_completed_successfully}}
    networks: [front, back]
    volumes: ["./data:/in:ro"]
  db:
    image: db:${TAG}
    container_name: the-db
    hostname: db.internal
    restart: always
    ports: ["1:5432", "2:5432", 53/udp]
    networks: {back: {ipv4_address: 172.20.0.2, aliases: [store]}}
    volumes: ["./data:/data", {type: tmpfs, target: /run}]
    secrets: [word]
  debug: {image: x, profiles: [debug], pid: host}
  job: {image: x, entrypoint: [], volumes: ["./data:/d"]}
  none: {image: x, scale: 0}
  proxy: {image: x, profiles: [edge], ports: [80], x-whitewater: {ports: {web: 81}}}
networks:
  front:
  back: {ipam: {config: [{subnet: 172.20.0.0/24}]}}
secrets: {word: {file: api.env}}
x-whitewater:
  client: {driver: postgres, url: "postgres://$${listen.p5432}"}
  roles: {api: {spared: true}}
`

func TestLoad_Translates(t *testing.T) {
	t.Setenv("FROM_SHELL", "1")
	read, err := load(t, "\uFEFF"+strings.ReplaceAll(shop, "\n", "\r\n"), Options{Profiles: []string{"edge"}}, ".env", "TAG=7", "api.env", "K=v")
	if err != nil {
		t.Fatal(err)
	}
	text, _ := read.Marshal()
	s, err := system.Unmarshal(text) // as a run gets it
	if err != nil {
		t.Fatal(err)
	}
	api, db, job := s.Roles[0], s.Roles[1], s.Roles[2]
	keeper, kept := s.Home(s.VolumesOf(api.Container)[0], 0, s.Nodes)
	for want, got := range map[string][]any{
		"my-shop [api-1 api-2 db job service-proxy]":                    {s.Name, system.NodeNames(s, s.Nodes)},
		"my_shop-api {./.  map[A:b]  false} db:7":                       {api.Image, *api.Build, db.Image},
		"echo ${X:-${Y}} 7 map[FROM_SHELL:1 K:v] map[FROM_SHELL:1]":     {s.Here(api.Command[2]), api.Env, read.Environment},
		"map[db:healthy job:completed] true &[] always true":            {api.DependsOn, job.Once, job.Entrypoint, db.Restart, api.Spared},
		"map[p80:80] map[p5432:5432] map[web:81] false true":            {api.PortNumbers, db.PortNumbers, s.Roles[3].PortNumbers, s.Serves(0), s.Serves(2)},
		"[api-2 api my_shop-api-2] [db.internal db the-db store] proxy": {s.HostNames(1), s.HostNames(2), s.HostNames(4)[0]},
		"{back 172.20.0.4/24} [{back 172.20.0.2/24}]":                   {s.Attachments()[1][0], s.Attachments()[2]},
		"[./data:/data ./api.env:/run/secrets/word:ro] [/run] 2 /data":  {db.Volumes, db.Tmpfs, keeper, kept.Target},
		"[c.yaml: proxy: scenarios and reports call it service-proxy]":  {read.Warnings},
	} {
		if got := strings.TrimSpace(fmt.Sprintln(got...)); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestLoad_NamesWhatItCannotDo(t *testing.T) {
	for keys, want := range map[string]string{
		"cap_add: [NET_ADMIN]":                           "warns: a.b: cap_add is ignored",
		"deploy: {resources: {limits: {cpus: 1}}}":       "warns: deploy.resources.limits.cpus is ignored",
		"pids_limit: 9":                                  "warns: pids_limit is ignored",
		"mem_reservation: 64m":                           "warns: mem_reservation is ignored",
		"restart: on-failure:3":                          "warns: the limit in restart",
		"user: $UNSET_HERE":                              "warns: UNSET_HERE",
		"networks: {default: {ipv6_address: '::2'}}":     "warns: networks.default.ipv6_address is ignored",
		"volumes: [/var/run/docker.sock:/s]":             "refuses: the engine's socket",
		"network_mode: host":                             "refuses: network_mode: host is not supported",
		"devices: [/dev/fuse]":                           "refuses: devices is not supported",
		"imgae: y":                                       `refuses: c.yaml:4:5: unknown key "imgae": did you mean image?`,
		"healthcheck: {x-a: 1, intervall: 1s}":           `refuses: unknown key "intervall": did you mean interval?`,
		"init: true\nservice: {}":                        "refuses: did you mean secrets or services?",
		"user: ${UNSET_HERE:?}":                          "refuses: UNSET_HERE",
		"scale: 1000000000":                              "refuses: more than",
		"profiles: [p]":                                  `refuses: --profile from ["p"]`,
		"x-whitewater: 3":                                "refuses: must be a mapping",
		"x-whitewater:\n      spard: true":               `refuses: c.yaml:5:14: unknown key "spard"`,
		"networks: {default: {ipv4_address: 10.77.0.1}}": "refuses: the harness itself uses",
		"ports: [":                                       "refuses: c.yaml",
	} {
		s, err := load(t, "services:\n  a.b:\n    image: x\n    "+keys, Options{})
		got := fmt.Sprint("refuses: ", err)
		if err == nil {
			got = fmt.Sprint("warns: ", s.Warnings)
		}
		if kind, text, _ := strings.Cut(want, ": "); !strings.HasPrefix(got, kind) || !strings.Contains(got, text) {
			t.Errorf("%s\ngot  %s\nwant %s", keys, got, want)
		}
	}
}

func TestLoad_WarnsOnlyOfAnUnusualVolumeDriver(t *testing.T) {
	s, err := load(t, "services: {a: {image: x}}\nvolumes: {near: {driver: local}, far: {driver: nfs}}", Options{})
	if err != nil || fmt.Sprint(s.Warnings) != "[c.yaml: volumes.far.driver is ignored]" {
		t.Errorf("%+v (%v)", s, err)
	}
}

func TestLoad_IncludesTheExample(t *testing.T) {
	example, _ := filepath.Abs("../../../examples/orders/compose.yaml")
	s, err := load(t, fmt.Sprintf("include: [%q]\nx-whitewater: {roles: {worker: {once: false}}}", example), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if build := s.Roles.Named("migrate").Build; s.Nodes != 4 || fmt.Sprint(s.Warnings) != "[c.yaml: x-whitewater at the top of the included compose.yaml is ignored]" || s.Roles.Named("worker").MayEnd || s.HostPath(build.Context) != filepath.Dir(example) {
		t.Errorf("%+v", s)
	}
}
