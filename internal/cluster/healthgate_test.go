package cluster

import (
	"testing"
	"time"
)

func TestStartSigns_RestNeeded(t *testing.T) {
	const never = time.Duration(-1)
	one, both := []string{"4369"}, []string{"4369", "5672"}
	server, worker := startSigns{ports: both}, startSigns{}
	serverAgain := startSigns{ports: both, earlier: healthPass{process: &life{}, ports: both, listens: true}}
	workerAgain := startSigns{earlier: healthPass{process: &life{}}}
	for name, c := range map[string]struct {
		signs startSigns
		look  startLook
		want  time.Duration
	}{
		"a server on all its ports":              {server, startLook{listening: both}, shortRest},
		"a server on one of its ports":           {server, startLook{listening: one}, longRest},
		"a server beside a script that sleeps":   {server, startLook{listening: both, pausing: true}, never},
		"a server that listens only for itself":  {server, startLook{dormant: true}, never},
		"a server that waits for its database":   {server, startLook{connected: true}, never},
		"a worker in the image of a server":      {startSigns{ports: both, mayBeIdle: true}, startLook{connected: true}, longRest},
		"a worker with a connection":             {worker, startLook{connected: true}, longRest},
		"a worker that will not wake":            {worker, startLook{dormant: true}, longRest},
		"a worker with a timer":                  {worker, startLook{}, never},
		"a restarted server, as it was":          {serverAgain, startLook{listening: both, pausing: true}, 0},
		"a restarted server that lacks a port":   {serverAgain, startLook{listening: one}, longRest},
		"a restarted server that is not back":    {serverAgain, startLook{connected: true}, never},
		"a restarted worker with its connection": {workerAgain, startLook{connected: true}, 0},
		"a restarted worker that polls":          {workerAgain, startLook{pausing: true}, shortRest},
	} {
		got, possible := c.signs.restNeeded(c.look)
		if !possible {
			got = never
		}
		if got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
