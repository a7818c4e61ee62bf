package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"whitewater/internal/system/image/imagetest"
)

// nodeSystem needs the program in app, Node.js, and what the worker does after an error.
const nodeSystem = `name: node
recovery: 3s
longest_timeout: 50s
ready: {within: 1m}
tests: {folder: tests, parallel: 1, timeout: 10s}
roles:
  db: {command: [%q, database, "${data}"], ports: {http: 5000}}
  app: {command: [%q, "${here}/worker.js", %s], data: false, depends_on: {db: healthy}}
`

// nodeWorker charges each order once. After an error, it "retries" that order 45 s later, or "gives-up".
// No busy host takes so long to get to the skip.
const nodeWorker = `const http = require("node:http");
const { text } = require("node:stream/consumers");
const taken = new Set([""]);
const ask = (method, path) => new Promise((resolve, reject) =>
  http.request("http://db:5000" + path, { method, agent: false }, resolve).on("error", reject).end()).then(text);
async function poll() {
  const open = await ask("GET", "/open").catch(() => "");
  for (const id of open.split(/\s/).filter((id) => !taken.has(id))) {
    taken.add(id);
    await ask("PUT", "/charges/" + id + "?key=first").catch(() => {
      if (process.argv[2] === "retries") setTimeout(() => taken.delete(id), 45000);
    });
  }
  setTimeout(poll, 500);
}
poll();
`

// closedCharge keeps one charge from the database.
const closedCharge = `name: plan
needs: tests
timeline:
  - await: {ops: 2}
  - request: {from: app, to: db, name: PUT /charges/*, then: close}
  - await: {ops: 2}
`

// Node.js uses io_uring, but for no timer. So a skip must put no failure in doubt, whether Node.js is one program or a library.
func TestZoo_NodeJS(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	builds := buildsOfNode()
	if len(builds) == 0 {
		t.Skip("needs node")
	}
	z := newZoo(t)
	for _, node := range builds {
		for worker, want := range map[string]verdicts{
			"retries":  pass("the worker charges the order within the longest timeout"),
			"gives-up": fail("the order is still open after the longest timeout").saying("1 orders are not charged"),
		} {
			t.Run(worker, func(t *testing.T) {
				t.Parallel()
				t.Log("with", node)
				dir := imagetest.TempDir(t)
				files := map[string]string{"system.yaml": fmt.Sprintf(nodeSystem, z.program, node, worker), "worker.js": nodeWorker, "plan.yaml": closedCharge}
				for name, text := range files {
					must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
				}
				writeTests(t, dir, z.program, map[string]string{"parallel_driver_order": "drive open", "eventually_charged_once": "check instant"})
				compareFolder(t, z.harness, dir, want)
			})
		}
	}
}

// buildsOfNode returns each different Node.js in PATH.
func buildsOfNode() (builds []string) {
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		program, err := exec.Command(filepath.Join(dir, "node"), "-e", "process.stdout.write(process.execPath)").Output()
		if err == nil && !slices.Contains(builds, string(program)) {
			builds = append(builds, string(program))
		}
	}
	return builds
}
