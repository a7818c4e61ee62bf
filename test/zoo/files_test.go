package zoo

import (
	"fmt"
	"strings"
)

// imageTag names the image that has the program as /bin/app.
const imageTag = "localhost/zoo:1"

// object is a mapping of a YAML file.
type object = map[string]any

// serviceCommand returns the command line of the service under test.
func serviceCommand(c combination, program string) []string {
	if c.isPooled() {
		return pooledCommand(c, program)
	}
	does := "poll"
	if c.serves() {
		does = "serve"
	} else if oneOf(c.kind, "job", "loop") {
		does = "end"
	}
	command := []string{program, "service", "-does", does, "-style", c.style, "-reaction", c.reaction, "-language", c.language}
	switch c.start {
	case "slow":
		return append(command, "-warm-up", "2s")
	case "sleeps-first":
		return []string{"sh", "-c", "sleep 2; exec " + strings.Join(command, " ")}
	}
	return command
}

// settings returns the keys that both kinds of file have at the top.
func settings(c combination) object {
	top := object{}
	if c.recovery != "none" {
		top["recovery"] = c.recovery
	}
	if c.longestTimeout != "none" {
		top["longest_timeout"] = c.longestTimeout
	}
	if !c.hasSuite() && (c.hasLoad() || c.hasCheck()) {
		top["tests"] = object{"folder": "tests", "parallel": 1, "timeout": "10s"}
	}
	return top
}

func systemFile(c combination, program string) object {
	app := object{"command": serviceCommand(c, program), "restart": c.restart, "data": false, "depends_on": object{"db": "healthy"}}
	if c.serves() {
		app["ports"] = object{"http": 8080}
	}
	if c.forgetsHealthCheck() {
		app["ready"] = object{"http": "http://${listen.http}/health"}
	}
	if c.hasReplicas() {
		app["count"] = 2
	}
	switch c.kind {
	case "job":
		app["once"] = true
	case "loop":
		app["may_end"] = true
	}
	db := object{"command": []string{program, "database", "${data}"}, "ports": object{"http": 5000}}
	file := settings(c)
	if c.hasSuite() {
		file["tests"] = object{"suite": suiteCommand(c, program)}
		publish(c, "publish", db, app)
	}
	file["name"] = "zoo"
	roles := object{"db": db, "app": app}
	if c.reaction == "fails-over" {
		roles["standby"] = object{"command": db["command"], "ports": db["ports"], "spared": true}
	}
	file["roles"] = roles
	return file
}

// composeFile does not say which kind of service it has. The harness must see that.
func composeFile(c combination) object {
	app := object{
		"image": imageTag, "command": serviceCommand(c, "/bin/app"),
		"x-whitewater": object{"depends_on": object{"db": "healthy"}}, // a health check would cost more CPU than the rest of the run
	}
	if c.restart != "no" {
		app["restart"] = c.restart
	}
	if c.serves() {
		app["expose"] = []int{8080}
	}
	if c.hasReplicas() {
		app["scale"] = 2
	}
	if c.kind == "job" { // as in the image of a server
		app["healthcheck"] = object{"disable": true}
	}
	db := object{"image": imageTag, "command": []string{"/bin/app", "database", "/data"}, "expose": []int{5000}, "volumes": []string{"data:/data"}}
	if c.hasSuite() {
		publish(c, "ports", db, app)
	}
	return object{"name": "zoo", "services": object{"db": db, "app": app}, "volumes": object{"data": object{}}, "x-whitewater": settings(c)}
}

// publish sets the key by which a suite reaches the database and a single server.
func publish(c combination, key string, db, app object) {
	db[key] = []string{"5000:5000"}
	if c.kind == "server" {
		app[key] = []string{"8080:8080"}
	}
}

// testCommands returns the arguments of the program for each test command.
func testCommands(c combination) map[string]string {
	commands := map[string]string{}
	switch {
	case !c.hasLoad(), c.hasSuite():
	case c.serves():
		commands["parallel_driver_order"] = "drive server"
	case c.style == "long-jobs":
		commands["parallel_driver_order"] = "drive few"
	case c.polls():
		commands["parallel_driver_order"] = "drive open"
	default:
		commands["parallel_driver_order"] = "drive charged"
	}
	switch c.check {
	case "instant", "draining":
		commands["eventually_charged_once"] = "check " + c.check
	case "hasty":
		commands["finally_charged_once"] = "check instant"
	case "patient":
		commands["finally_charged_once"] = "check patient"
	}
	return commands
}

// scenario does not wait for the service before the fault. That is the harness's job.
func scenario(c combination) string {
	if c.isPooled() {
		return pooledScenario(c)
	}
	head := "load: {off: true}"
	if c.hasLoad() || c.hasCheck() {
		head = "needs: tests"
	}
	var steps []string
	if c.hasLoad() {
		steps = append(steps, "await: {ops: 2}")
	}
	if oneOf(c.style, "pushed", "stalls") { // only its jobs show that it works
		steps = append(steps, "{await: {ops: 6}, after: 1s}")
	}
	begin, end := faultSteps(c)
	steps = append(steps, begin)
	if c.fault == "disk" {
		steps = append(steps, awaitLine("db", "input/output error"))
	}
	hold := "500ms"
	switch {
	case c.reacts() && c.fault == "request": // the step ends with the reaction, so a wait for its line would begin too late
	case c.reacts():
		for _, node := range hitReplicas(c) {
			steps = append(steps, awaitLine(node, "lost the database"))
		}
	case c.kind == "job":
		hold = "3s" // longer than its start, so that a job that has not ended yet meets the fault
	case oneOf(c.fault, "toxic", "clock", "drift"):
		steps = append(steps, awaitLine(hitReplicas(c)[0], "worked"))
		hold = "1s"
	}
	if end != "" {
		steps = append(steps, fmt.Sprintf("{%s, after: %s}", end, hold))
	}
	if behaviour(c) == "repeats-write" {
		steps = append(steps, awaitLine(hitReplicas(c)[0], "repeated a write"))
	}
	if c.reaction == "limits-burst" {
		steps = append(steps, "{await: {printed: {of: app, line: over the limit}}, within: 2m}")
	}
	if c.hasLoad() && c.polls() {
		steps = append(steps, "await: {ops: 2}") // these orders stay open if the service is stuck
	}
	return fmt.Sprintf("name: plan\n%s\ntimeline:\n  - %s\n", head, strings.Join(steps, "\n  - "))
}

func awaitLine(node, line string) string {
	return fmt.Sprintf("{await: {printed: {of: %s, line: %s}}, within: 20s}", node, line)
}

// hitReplicas returns the nodes of the service that notice the fault.
func hitReplicas(c combination) []string {
	switch {
	case c.sparesReplica():
		return []string{"app-1"}
	case c.hasReplicas():
		return []string{"app-1", "app-2"}
	}
	return []string{"app"}
}

// faultSteps returns the step that begins the fault, and the key that ends it, unless it ends by itself.
func faultSteps(c combination) (begin, end string) {
	first := hitReplicas(c)[0]
	target := "db"
	callers := "app"
	if c.target == "app" {
		target = first
		callers = first
	}
	value := target
	switch c.fault {
	case "kill", "stop", "power", "readdress":
		return c.fault + ": " + target, "restart: " + target
	case "request":
		if oneOf(c.suite, "expects-error", "redirected", "rpc") {
			return "request: {from: app, name: PUT /charges/gift, then: lose}", ""
		}
		if c.suite == "own-message" {
			return "request: {from: app, name: PUT /locks/session, then: lose-reply}", ""
		}
		if oneOf(c.suite, "goes-on", "logs-out") {
			return "request: {from: app, name: PUT /locks/session, then: lose}", ""
		}
		if c.suite == "many" && c.reaction == "reconnects" {
			return "requests: {each: [{from: app, then: lose-reply}, {from: clients, name: DELETE /orders, then: lose}]}", ""
		}
		if c.target == "app" {
			return fmt.Sprintf("request: {from: %s, to: db, then: kill-caller, for: 500ms}", first), ""
		}
		return fmt.Sprintf("request: {from: %s, to: db, then: lose-reply}", first), ""
	case "failpoint":
		value = "{of: db, call: sync, file: journal}"
		if c.file == "compose" {
			value = "{of: db, call: sync, file: data/journal}"
		}
	case "disk":
		value = "{of: db, error: write}"
	case "partition":
		value = fmt.Sprintf("{groups: [%s, db]}", callers)
	case "toxic":
		value = "{from: app, to: db, type: reset_peer}"
		if c.target == "app" {
			value = fmt.Sprintf("{from: %s, to: db, type: latency, attributes: {latency: 50}}", first)
		}
	case "dns":
		value = fmt.Sprintf("{of: %s, error: servfail}", target)
	case "clock":
		value = fmt.Sprintf("{nodes: %s, forward: 1h}", target)
	case "drift":
		value = fmt.Sprintf("{nodes: %s, rate: 1.2}", target)
	}
	return fmt.Sprintf("{%s: %s, name: fault}", c.fault, value), "heal: fault"
}
