package fault_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// In shopFile, api listens only at the address of its host name. front prints what its first address and its name lead to.
const shopFile = `
x-box: &box {image: "box:1", pull_policy: never, stop_grace_period: 10ms, x-whitewater: {end_within: 0s}}
services:
  api: &server
    <<: *box
    expose: [80]
    command: ["mkdir -p /www; hostname >/www/index.html; exec httpd -f -h /www -p $$(hostname -i):80"]
  other: *server
  front:
    <<: *box
    depends_on: [api]
    restart: always
    command:
      - |
        kept=$$(nslookup -type=a api | awk '/^Address/ && !/:53/ { print $$2 }')
        while sleep 0.1; do echo "kept=$$(wget -qO- http://$$kept/), named=$$(wget -qO- http://api/)."; done
`

func sees(line string) string {
	return "{await: {printed: {of: front, line: '" + line + "'}}, within: 30s}, "
}

// brokenInContainers is like broken for the faults that need a compose file.
func brokenInContainers() map[string][]attempt {
	full := []string{"services:", "networks: {default: {ipam: {config: [{subnet: 172.20.0.0/29}]}}}\nservices:", "other: *server", "other: {<<: *server, scale: 3}"}
	return map[string][]attempt{
		"dns":       {{"{dns: {of: api, error: servfail}}, " + sees("named=api"), nil, "looked up no name"}},
		"request":   {{"{request: {name: POST /, then: lose}, within: 300ms}", nil, "request-totals.json lists"}},
		"requests":  {{"{requests: {each: [{then: lose}, {to: other, then: lose}]}, within: 300ms}", nil, "request-totals.json lists"}},
		"readdress": {{"{readdress: api}, {restart: api}", full, "no unused address"}},
	}
}

func TestContainers_FaultsThatLand(t *testing.T) {
	attempt{
		steps: "{dns: {of: front, error: servfail}}, " + sees("kept=api, named=[.]") + "{heal: all}, " + sees("named=api") +
			"{readdress: [api, other]}, {restart: [api, other]}, " + sees("kept=other, named=api") +
			"{readdress: other}, {restart: other}, {kill: api}, {restart: api}, " + sees("kept=, named=api"),
	}.expectInContainers(t, 0)
}

func TestContainers_AWrittenStartWithoutANameFails(t *testing.T) {
	attempt{
		"{kill: api}, {restart: front}",
		[]string{"restart: always", "healthcheck: {test: test -e /dev/shm/up, interval: 100ms}", "        while sleep", "        test $$kept || exit 1; : >/dev/shm/up\n        while sleep"},
		"node-exit",
	}.expectInContainers(t, 1)
}

func TestContainers_CommandsInImagesFindAMovedNode(t *testing.T) {
	attempt{
		steps:   "{readdress: api}, {restart: api}",
		changes: []string{"restart: always", "volumes: [./tests:/opt/antithesis/test/v1/main:ro]", "load: {off: true}", "needs: [tests]"},
	}.expectInContainers(t, 0)
}

func (c attempt) expectInContainers(t *testing.T, code int) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	dir, files := imagetest.TempDir(t), imagetest.Programs(t, "busybox")
	for applet := range strings.FieldsSeq("sh mkdir hostname httpd nslookup awk sleep wget") {
		files = append(files, imagetest.Link("bin/"+applet, "busybox"))
	}
	for name, text := range map[string]string{
		"compose.yaml":               shopFile,
		"tests/parallel_driver_idle": "#!/bin/sh\nsleep 0.2\n",
		"tests/finally_call":         "#!/bin/sh\nwget -qO- http://$WHITEWATER_API_ADDR_P80/ http://$WHITEWATER_OTHER_HOST/\n",
		"trial.yaml":                 "name: trial\nload: {off: true}\ntimeline: [" + sees("kept=api, named=api") + c.steps + "]\n",
	} {
		name, text = filepath.Join(dir, name), strings.NewReplacer(c.changes...).Replace(text)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o755)); err != nil {
			t.Fatal(err)
		}
	}
	archive := imagetest.Save(t, "box:1", imagetest.New(t, v1.Config{Entrypoint: []string{"sh", "-c"}}, files))
	cmd := exec.Command(filepath.Join(cmdtest.Bin(t), "harness"), "test", "compose.yaml", "./trial.yaml", "--load", archive, "--tries", "1", "--seed", "1")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), image.CacheVariable+"="+filepath.Join(dir, "cache"))
	said, err := cmd.CombinedOutput()
	if strings.Contains(string(said), "harness doctor says how to allow") {
		t.Skipf("needs machines: %s", said)
	}
	if cmd.ProcessState.ExitCode() != code || !strings.Contains(string(said), c.says) {
		t.Errorf("%v, want the exit code %d and %q:\n%s", err, code, c.says, said)
	}
}
