package zoo

import "testing"

func atCharge(action string) string {
	return `name: plan
needs: tests
timeline:
  - await: {ops: 4}
  - {await: {ops: 4}, after: 2s}
  - request: {from: app, to: db, name: PUT /charges/*, then: ` + action + `}
  - await: {ops: 2}
`
}

// afterJob has a start-up job, then one step, and then the first fault.
func afterJob(step string) string {
	return `name: plan
needs: tests
best_effort: true
timeline:
  - {await: {printed: {of: app, line: tidied}}, within: 1m}
  - ` + step + `
  - request: {from: app, to: db, name: PUT /charges/*, then: lose}
  - await: {ops: 2}
`
}

func TestZoo_StartUpJob(t *testing.T) {
	t.Parallel()
	server := combination{style: "tidies", reaction: "reconnects", suite: "fresh", load: "suite", check: "none", recovery: "3s"}
	sound := pass("the job has run beside the load, which has not caused it")
	t.Run("the scenario waits", func(t *testing.T) {
		compareServer(t, server, afterJob("{await: {steady: true}, within: 10ms}"), sound.notSaying("DELETE /leases"))
	})
	t.Run("a second try decides", func(t *testing.T) { compareServer(t, server, afterJob("load: resume"), sound) })
}

// No check of the shop sees these failures. Only the rule for recovery does.
func TestZoo_Recovery(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		combination
		action string
		want   verdicts
	}{
		"errors inside of its replies": {
			combination{reaction: "hides-errors", recovery: "3s"},
			"lose",
			fail("it never charges again").saying("`PUT /charges/{}` from app to db to succeed again"),
		},
		"one dead connection in its pool": {
			combination{reaction: "keeps-dead-connection", recovery: "3s"},
			"lose",
			fail("each third order is refused for ever").saying("app to serve"),
		},
		"a worker that drops its jobs": {
			combination{kind: "worker", reaction: "drops-jobs", check: "none", recovery: "3s"},
			"lose",
			fail("it polls, but never charges again").saying("`PUT /charges/{}` from app to db to succeed again"),
		},
		"a write for new customers only": {
			combination{style: "greets", reaction: "reconnects", recovery: "3s"},
			"lose",
			pass("that write was not regular"),
		},
		"a start that repeats a request": {
			combination{style: "warms-cache", reaction: "reconnects", recovery: "3s"},
			"lose",
			pass("that request is no poll"),
		},
		"a patient client": {
			combination{kind: "worker", style: "patient", reaction: "reconnects", recovery: "none"},
			"dead",
			pass("nobody has said how soon it must notice a dead connection").saying("warning"),
		},
		"a patient client that backs off": {
			combination{kind: "worker", style: "patient", reaction: "reconnects-late", recovery: "none"},
			"dead",
			pass("it gives up just before the checks would end, and then needs time to catch up").saying("warning"),
		},
		"a patient client that then hangs": {
			combination{kind: "worker", style: "patient", reaction: "hangs", recovery: "none"},
			"dead",
			fail("it has given up, and has had its time").saying("orders are not charged"),
		},
	} {
		t.Run(name, func(t *testing.T) { compareServer(t, c.combination, atCharge(c.action), c.want) })
	}
}
