package record

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/wire"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func listener(t *testing.T) net.Listener {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = ln.Close() })
	return ln
}

// newRecord records forty calls of M, the n-th with n%8 entries, under a fault that loses one in two. It returns the record and
// the numbers of entries of the calls that arrived.
func newRecord(t *testing.T, seed uint64) (text string, arrived []int) {
	t.Helper()
	var out bytes.Buffer
	ln := listener(t)
	session := New(Options{Seed: seed, Out: &out, Fields: []string{"Entries", "Term"}})
	s := chaos.NewServer(chaos.Options{Seed: seed, Recorder: session})
	p, err := chaos.Do(t.Context(), s, chaos.Create{Name: "l", Upstream: ln.Addr().String(), Enabled: true, Protocol: chaos.ProtocolMsgpackRPC, Source: "n1", Target: "n2"})
	must(t, err)
	_, err = s.Apply(chaos.AddFault{Targets: chaos.OnLinks("l"), Fault: fault.Fault{Name: "half", Type: fault.Drop, Probability: new(0.5)}})
	must(t, err)
	arrived = fortyCalls(t, p.Listen, ln, 0)
	must(t, s.Close())
	must(t, session.Close())
	return out.String(), arrived
}

// fortyCalls sends them over one connection. The odd-th (from 1; 0 = none) has one entry more.
func fortyCalls(t *testing.T, addr string, ln net.Listener, odd int) (arrived []int) {
	t.Helper()
	client, err := net.Dial("tcp", addr)
	must(t, err)
	defer func() { _ = client.Close() }()
	server, err := ln.Accept()
	must(t, err)
	defer func() { _ = server.Close() }()
	must(t, server.SetDeadline(time.Now().Add(10*time.Second)))
	for i := 1; i <= 40; i++ {
		entries := i % 8
		if i == odd {
			entries++
		}
		request := append([]byte{0x94, 0, byte(i), 0xa1, 'M', 0x91, 0x81, 0xa7}, "Entries"...)
		request = append(request, 0x90|byte(entries))
		_, err := client.Write(append(request, bytes.Repeat([]byte{0xc0}, entries)...))
		must(t, err)
	}
	must(t, client.(*net.TCPConn).CloseWrite())
	for scanner := wire.NewScanner(server, wire.Limits{}); ; {
		in, err := scanner.Next()
		if errors.Is(err, io.EOF) {
			return arrived
		}
		must(t, err)
		value, _ := wire.Field(in.Body, "Entries")
		n, _ := wire.ArrayLen(value)
		arrived = append(arrived, n)
	}
}

// again replays a record in front of an upstream of its own, on a free port.
func again(t *testing.T, text string, odd int) (arrived []int, report Report) {
	t.Helper()
	record, err := Read(strings.NewReader(text))
	must(t, err)
	ln := listener(t)
	made := record.steps[0].Step.Changes[0].(chaos.Create)
	if strings.HasSuffix(made.Listen, ":0") || made.Listen == "" {
		t.Errorf("in the record the link listens at %q, which is not the real address", made.Listen)
	}
	made.Listen, made.Upstream = "", ln.Addr().String() // somebody else can have the recorded ones by now
	record.steps[0].Step.Changes[0] = made
	session := New(Options{Seed: record.Seed(), Replay: record})
	s := chaos.NewServer(chaos.Options{Seed: record.Seed(), Recorder: session})
	api := httptest.NewServer(session)
	client := chaos.NewClient(api.URL)
	defer func() {
		client.Close()
		api.Close()
		must(t, s.Close())
		must(t, session.Close())
	}()
	fetched := func() Report {
		report, err := Fetch(t.Context(), client)
		must(t, err)
		return report
	}
	session.Start(s)
	deadline := time.Now().Add(10 * time.Second)
	for report = fetched(); report.Made < report.Steps; report = fetched() {
		if time.Now().After(deadline) {
			t.Fatalf("the steps are not made: %+v", report)
		}
	}
	p, err := s.Proxy("l")
	must(t, err)
	arrived = fortyCalls(t, p.Listen, ln, odd)
	return arrived, fetched()
}

func TestReplay_MakesTheSameDecisions(t *testing.T) {
	text, first := newRecord(t, 3)
	arrived, report := again(t, text, 0)
	if !slices.Equal(arrived, first) || len(first) < 10 || len(first) > 30 {
		t.Errorf("arrived\n%v\nrecorded\n%v", arrived, first)
	}
	if report.Recorded != 40 || report.Matched != 40 || report.Share != 1 || report.Unrecorded != 0 || report.Divergence != nil || len(report.Failed) > 0 {
		t.Errorf("report %+v", report)
	}
}

// The record decides, not the hash: with each decision reversed, the calls arrive that were lost.
func TestReplay_TheRecordDecides(t *testing.T) {
	text, first := newRecord(t, 3)
	reversed := strings.NewReplacer(`"hit":true`, `"hit":false`, `"hit":false`, `"hit":true`).Replace(text)
	arrived, _ := again(t, reversed, 0)
	if len(arrived) != 40-len(first) || slices.Equal(arrived, first) {
		t.Errorf("of 40 calls %d arrived in the recorded run, and %d with each decision reversed", len(first), len(arrived))
	}
}

func TestReplay_NamesTheFirstDivergence(t *testing.T) {
	text, _ := newRecord(t, 3)
	_, report := again(t, text, 17)
	d := report.Divergence
	if d == nil || !strings.Contains(d.Key, "#17") || d.Recorded["Entries"] != 1 || d.Now["Entries"] != 2 {
		t.Errorf("divergence %+v", d)
	}
}

// The hash decides about a message that the record does not have.
func TestReplay_TheHashDecidesTheRest(t *testing.T) {
	text, first := newRecord(t, 3)
	lines := strings.SplitAfter(text, "\n")
	kept := slices.DeleteFunc(lines, func(l string) bool { return strings.Contains(l, `"n":9,`) })
	arrived, report := again(t, strings.Join(kept, ""), 0)
	if !slices.Equal(arrived, first) || report.Unrecorded != 1 || report.Matched != 39 {
		t.Errorf("arrived %v of %v, report %+v", arrived, first, report)
	}
}

func TestRead_Refusals(t *testing.T) {
	text, _ := newRecord(t, 3)
	lines := strings.SplitAfter(text, "\n")
	for _, c := range []struct{ text, want string }{
		{"", "line 1 is missing"},
		{"{}\n", "line 1: --record did not write this file"},
		{"hello\n", "line 1: --record did not write this file"},
		{strings.Replace(text, `"record":1`, `"record":2`, 1), "version 2"},
		{strings.Replace(text, random.Hash, "md5", 1), `"md5"`},
		{lines[0] + "{}\n", "line 2: it is neither a step nor a decision"},
		{lines[0] + "[]\n", "line 2: "},
		{lines[0] + strings.Repeat("x", maxLineBytes+1) + "\n", "line 2: it is longer than"},
	} {
		if _, err := Read(strings.NewReader(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.60q: %v, want %q", c.text, err, c.want)
		}
	}
	torn, err := Read(strings.NewReader(text[:len(text)-5]))
	must(t, err)
	if len(torn.decisions) != 39 || !newReplay(torn).shown().Torn {
		t.Errorf("a torn record has %d decisions, want 39, and the report %+v", len(torn.decisions), newReplay(torn).shown())
	}
}

func TestSession_ReportsAnIncompleteRecord(t *testing.T) {
	if err := New(Options{Out: fullDisk{}}).Close(); !errors.Is(err, os.ErrInvalid) || !strings.Contains(err.Error(), "incomplete") {
		t.Errorf("Close: %v", err)
	}
}

func TestSession_WithoutReplay(t *testing.T) {
	session := New(Options{})
	api := httptest.NewServer(session)
	defer api.Close()
	client := chaos.NewClient(api.URL)
	defer client.Close()
	if _, err := Fetch(t.Context(), client); err == nil || !strings.Contains(err.Error(), ErrNoReplay.Error()) {
		t.Errorf("report: %v, want %v", err, ErrNoReplay)
	}
	must(t, session.Close())
}

// A killed process leaves every line that is older than a second.
func TestWriter_WritesBeforeTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		w := newWriter(Options{Out: &out}, time.Now())
		ctx, cancel := context.WithCancel(t.Context())
		go w.flushUntil(ctx)
		before := out.Len()
		w.write(line{Step: &step{Cause: chaos.CauseControl}})
		time.Sleep(time.Second)
		synctest.Wait()
		if out.Len() == before {
			t.Error("after a second nothing has been written")
		}
		cancel()
	})
}

// A replay has other processes, so a record leaves out sources. The links at one address come back there.
func TestWriter_LeavesOutSources(t *testing.T) {
	var out bytes.Buffer
	session := New(Options{Out: &out})
	s := chaos.NewServer(chaos.Options{Recorder: session})
	for _, source := range []string{"n1", "n2"} {
		_, err := s.Apply(chaos.PutSource{Name: source, PID: map[string]int{"n1": os.Getpid(), "n2": os.Getppid()}[source]})
		must(t, err)
	}
	first, err := chaos.Do(t.Context(), s, chaos.Create{Name: "n1->n3", Upstream: "127.0.0.1:1", Enabled: true, Source: "n1"})
	must(t, err)
	_, err = s.Apply(chaos.Create{Name: "n2->n3", Listen: first.Listen, Upstream: "127.0.0.1:1", Enabled: true, Source: "n2"})
	must(t, err)
	must(t, s.Close())
	must(t, session.Close())
	if text := out.String(); strings.Contains(text, "source\":{") || strings.Count(text, first.Listen) != 2 {
		t.Errorf("recorded:\n%s", text)
	}
}

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, os.ErrInvalid }

func FuzzRead(f *testing.F) {
	f.Add([]byte(`{"record":1,"decision_hash":"` + random.Hash + `","seed":7}` + "\n" + `{"offset":5,"step":{"cause":"control","changes":[{"heal_all":{}}]}}` + "\n"))
	f.Add([]byte(`{"record":1,"decision_hash":"` + random.Hash + `"}` + "\n" + `{"decision":{"fault":"f","life":1,"n":3,"hit":true,"lags":[5]}}` + "\n"))
	for _, outcome := range []string{`"draw":0.5`, `"draw":-1`, `"draw":1`, `"delay":-1`, `"lags":[-1]`, `"lags":[` + strings.Repeat("0,", fault.MaxCopies) + `0]`} {
		f.Add([]byte(`{"record":1,"decision_hash":"` + random.Hash + `"}` + "\n" + `{"decision":{` + outcome + "}}\n"))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := Read(bytes.NewReader(text))
		if err != nil {
			if !strings.HasPrefix(err.Error(), "line ") {
				t.Errorf("an error without a line: %v", err)
			}
			return
		}
		newReplay(r).shown()
		for _, d := range r.decisions {
			if d.Draw < 0 || d.Draw >= 1 || len(d.Lags) > fault.MaxCopies || slices.Min(append(d.Lags, d.Delay)) < 0 {
				t.Errorf("accepted a decision that is out of range: %+v", d.Outcome)
			}
		}
	})
}
