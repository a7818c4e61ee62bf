package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"whitewater/internal/system/image/imagetest"
)

// redisSystem needs the program in app. It has a suite only because each system must have a load.
const redisSystem = `name: scripts
recovery: 5s
tests: {suite: sleep 0.5 && redis-cli -h db GET orders}
roles:
  db: {command: [redis-server, --protected-mode, "no", --dir, "${data}"], ports: {client: 6379}}
  app: {command: [%q, scripts, "db:6379"], data: false, depends_on: {db: healthy}}
`

// closedScript ends the worker's first connection.
const closedScript = `name: plan
needs: tests
timeline:
  - await: {ops: 2}
  - request: {from: app, to: db, name: EVALSHA *, then: close}
`

func needRedis(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, program := range []string{"redis-server", "redis-cli"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
}

func TestZoo_RedisScripts(t *testing.T) {
	needRedis(t)
	t.Parallel()
	z := newZoo(t)
	dir := imagetest.TempDir(t)
	must(t, os.WriteFile(filepath.Join(dir, "system.yaml"), fmt.Appendf(nil, redisSystem, z.program), 0o644))
	must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(closedScript), 0o644))
	compareFolder(t, z.harness, dir, pass("EVAL with the same script does the work of EVALSHA").notSaying("waited in vain"))
}
