package main

import (
	"strings"
	"testing"
)

// The server takes a request, and loses its power before it answers. The client has no time-out.
func TestReport_NamesTheRequestThatHangs(t *testing.T) {
	run := busyboxProjects(t)(`
  pay: {BOX, command: "busybox nc -l -p 81 -e /bin/sh -c 'read line; echo >/tmp/asked; exec sleep 600'", healthcheck: {test: "[ -e /tmp/asked ]"}}
  web: {BOX, healthcheck: {test: /get localhost}}
  worker:
    <<: {BOX, restart: always, depends_on: {web: {condition: service_healthy}}}
    command: sh -c '/get web/labels/4711; /get web:9; until /get pay:81/charges?card=4711; do sleep 0.1; done'`,
		"[{power: {of: pay}, after: 1s}, {restart: pay, after: 1s}]")
	run.Wait()
	page := strings.NewReplacer("<td>", " ", "</td>", "", "<code>", "", "</code>", "").Replace(run.file("report.html"))
	for _, want := range []string{"on a dead connection to pay: GET /charges had", "worker web:80 GET /labels/{}/ 0 1 ", "worker web:9 connect 0  1"} {
		if !strings.Contains(page, want) {
			t.Errorf("the report lacks %q:\n%s\n%s", want, &run.said, run.file("requests.jsonl"))
		}
	}
}
