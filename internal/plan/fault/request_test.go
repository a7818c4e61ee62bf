package fault_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/driver/drivertest"
	"whitewater/internal/system/image/imagetest"
)

func TestRequest_KillsAndPauses(t *testing.T) {
	attempt{
		steps: "{request: {from: front, name: GET /, then: kill-callee}, as: K}, " + sees("named=[.]") + "{restart: K}, " + sees("named=api") +
			"{request: {to: api, then: hold-reply}, name: held}, {heal: held}, " +
			"{requests: {each: [{then: pause-caller, for: 10ms}, {then: pause-callee, for: 10ms}, {then: kill-caller, for: 10ms}]}}, " + sees("named=api"),
		changes: []string{"wget -qO- http://$$kept/", "echo api"},
	}.expectInContainers(t, 0)
}

// A job without a restart policy makes a folder, and then a request. Only with -p can it run again.
func TestRequest_InTheFirstStart(t *testing.T) {
	for name, c := range map[string]struct {
		mkdir, then, says string
		code              int
	}{
		"sound, and lost":    {"mkdir -p", "lose", "", 0},
		"broken, and killed": {"mkdir", "kill-caller", "File exists", 1},
	} {
		t.Run(name, func(t *testing.T) {
			job := "  job: {<<: *box, depends_on: {other: {condition: service_healthy}}, x-whitewater: {once: true" +
				strings.Repeat(", ready: {within: 10s}", c.code) + "}, command: ['" + c.mkdir + " /half && wget -qO- http://other/']}\n"
			attempt{says: c.says, changes: []string{
				"services:\n", "x-whitewater: {recovery: 20s}\nservices:\n" + job,
				"other: *server", "other: {<<: *server, healthcheck: {test: wget -qO- http://other/, interval: 100ms}}",
				"timeline: [", "timeline: [{request: {from: job, during: first-start, then: " + c.then + "}}, ",
			}}.expectInContainers(t, c.code)
		})
	}
}

// Each real client must understand the error that the switch has invented for its real server, and then go on.
func TestRequest_ErrorsOfRealServers(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	for program, from := range map[string]string{"psql": "postgresql", "mariadb": "mariadb-server", "redis-server": "redis-server", "etcdctl": "etcd-server etcd-client"} {
		drivertest.Needs(t, program, "apt-get install "+from)
	}
	t.Parallel()
	harness := filepath.Join(cmdtest.Bin(t), "harness")
	said, err := exec.Command(harness, "test", "testdata/servers.yaml", "testdata/errors.yaml", "--seed", "1", "--out", imagetest.TempDir(t)).CombinedOutput()
	if strings.Contains(string(said), "harness doctor says how to allow") {
		t.Skipf("needs machines: %s", said)
	} else if err != nil {
		t.Errorf("%v:\n%s", err, said)
	}
}
