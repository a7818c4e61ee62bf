package child

import (
	"context"
	"encoding/json"
	"io"
	"strings"
	"testing"
)

type job struct{ Nodes int }

func TestMessages_ReachTheOtherSide(t *testing.T) {
	childIn, parentOut := io.Pipe()
	parentIn, childOut := io.Pipe()
	process := &Process{
		site: site{Secrets: map[string]string{"KEY": "x"}}, input: parentOut,
		sender: sender{to: json.NewEncoder(parentOut)}, reports: json.NewDecoder(parentIn),
	}
	parentCtx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		if _, err := process.Request(parentCtx, job{Nodes: 3}); err != nil {
			t.Error(err)
		}
	}()
	answers := make(chan string, 1)
	left := make(chan struct{})
	ctx, parent, request, err := accept[job](childIn, childOut, func(a string) { answers <- a }, func(*Parent) { close(left) })
	if err != nil || request.Nodes != 3 || parent.site.Secrets["KEY"] != "x" {
		t.Fatalf("got the request %+v and the parent %+v (%v)", request, parent, err)
	}

	process.Answer("yes")
	if got := <-answers; got != "yes" || ctx.Err() != nil {
		t.Errorf("got the answer %q, and the context has the error %v", got, ctx.Err())
	}

	cancel()
	<-ctx.Done()
	go func() { _ = parent.Report("stopped") }() // Receive shows a failure
	var report string
	if err := process.Receive(&report); err != nil || report != "stopped" {
		t.Errorf("after the interruption, got the report %q (%v)", report, err)
	}
	select {
	case <-left:
		t.Fatal("an interruption has ended the child")
	case got := <-answers:
		t.Fatalf("an interruption has arrived as the answer %q", got)
	default:
	}

	if err := process.Close(); err != nil {
		t.Fatal(err)
	}
	<-left
}

func TestAccept_FailsWithoutARequest(t *testing.T) {
	leave := func(*Parent) { t.Error("it has left without a site") }
	if _, _, _, err := accept[job](strings.NewReader(""), io.Discard, func(string) {}, leave); err == nil {
		t.Error("no error")
	}
}
