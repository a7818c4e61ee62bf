package testcmd

import (
	"context"
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/runfolder"
)

func asked(protocol, name string, outcome request.Outcome, status string) request.Record {
	return request.Record{Kind: request.Kind{To: "api", Protocol: protocol, Name: name}, Outcome: outcome, Status: status, Arrived: true}
}

func TestAnswerTo(t *testing.T) {
	for r, want := range map[*request.Record]answer{
		new(asked("http", "GET /", request.Error, "404")):               served,
		new(asked("http", "GET /", request.Error, "429")):               refused,
		new(asked("http", "GET /", request.Error, "503")):               refused,
		new(asked("http", "GET /", request.Closed, "200")):              refused,
		new(asked("redis", "GET", request.Error, "LOADING")):            refused,
		new(asked("redis", "SET a", request.OK, "")):                    served,
		new(asked("postgres", "BEGIN; UPDATE t", request.OK, "")):       served,
		new(asked("redis", "HELLO", request.OK, "")):                    preamble,
		new(asked("postgres", "login", request.OK, "")):                 preamble,
		new(asked("postgres", "login", request.Error, "3D000")):         refused,
		new(asked("postgres", "COMMIT", request.Error, "40001")):        served,
		new(asked(request.TCP, request.Connect, request.Closed, "")):    refused,
		new(asked(request.TCP, request.Turn(9), request.OK, "")):        unclear,
		new(asked(request.TCP, request.Turn(9), request.Abandoned, "")): unclear,
	} {
		if got := answerTo(*r, protocols.Purpose(r.Kind), true); got != want {
			t.Errorf("%+v: got %d, want %d", r, got, want)
		}
	}
}

func TestServed_DriversReport(t *testing.T) {
	for script, want := range map[string]runfolder.Answers{
		"true":                                   {},
		`printf '\nok\n' >>"$WHITEWATER_SERVED"`: {Served: 2},
		`touch "$WHITEWATER_SERVED"`:             {Refused: 1, Refusal: "singleton_driver_x reported no success"},
	} {
		b := newBed(t, time.Minute, "singleton_driver_x", script)
		b.Begin(t.Context())
		b.awaitEnds("singleton_driver_x")
		b.AwaitRecovery(t.Context()) // no driver is left to wait for
		b.Finish(t.Context())
		if got := append(b.recorded().Load, runfolder.LoadPeriod{})[0].Answers; got != want {
			t.Errorf("%s: %+v", script, got)
		}
	}
}

func TestServed_WaitsInVainOnlyOnce(t *testing.T) {
	b := newBed(t, time.Minute, "parallel_driver_x", "true")
	b.Observe(asked("http", "GET /", request.OK, "200"))
	b.Observe(asked("http", "GET /", request.Error, "503"))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if b.AwaitService(ctx); ctx.Err() == nil {
		t.Error("it has not waited")
	}
	b.AwaitService(t.Context())
}

func TestServed_PingEndsAnOldRefusal(t *testing.T) {
	m := meter{total: runfolder.Answers{Served: 1}, refusedAt: time.Now().Add(-time.Minute)}
	if m.observe(asked("redis", "PING", request.OK, "")); m.isRefused() {
		t.Error("it still counts as refused")
	}
}

func TestServed_CountsWrites(t *testing.T) {
	var m meter
	m.observe(asked("http", "GET /", request.OK, "200"))
	m.observe(asked("redis", "HELLO", request.OK, ""))
	m.observe(asked("redis", "GETDEL a", request.OK, ""))
	m.observe(asked("http", "DELETE /", request.Error, "404"))
	m.observe(asked("http", "POST /", request.Error, "401"))
	m.observe(asked("http", "POST /", request.Closed, "200"))
	if a := m.total; a.Writes != 1 || a.MaybeWrites != 1 || a.Missing != 1 || a.Denied != 1 {
		t.Errorf("%+v", a)
	}
}

func TestServed_ALostMessageSaysNothingOfTheServer(t *testing.T) {
	message := asked("amqp", "basic.publish jobs", request.Closed, "")
	message.Lone = true
	message.Arrived = false
	var m meter
	m.observe(asked(request.TCP, request.Connect, request.Closed, ""))
	m.observe(message)
	if m.total.Heard() != 0 || m.total.Refused != 1 || !m.isRefused() {
		t.Errorf("%+v; still refused: %v", m.total, m.isRefused())
	}
	if one, counts := new(Reader).Read(message); counts {
		t.Errorf("it counts for the steady state as %+v", one)
	}
}
