package upgrade

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/record"
	"whitewater/pkg/wire"
)

// link is a link of the proxy with a server behind it.
type link struct {
	listen   string
	upstream net.Listener
}

func newLink(t *testing.T) link {
	upstream, err := net.Listen("tcp", freeAddress(t))
	must(t, err)
	t.Cleanup(func() { upstream.Close() })
	return link{freeAddress(t), upstream}
}

// call sends twenty requests, with the terms 1 to 20. It returns the terms of those that arrive, in ascending order.
func (l link) call(t *testing.T) (arrived []int) {
	client, err := net.Dial("tcp", l.listen)
	must(t, err)
	defer client.Close()
	server, err := l.upstream.Accept()
	must(t, err)
	defer server.Close()
	must(t, server.SetDeadline(time.Now().Add(patience)))
	for i := range byte(20) {
		_, err := client.Write([]byte{0x94, 0, i, 0xa1, 'M', 0x91, 0x81, 0xa4, 'T', 'e', 'r', 'm', i + 1})
		must(t, err)
	}
	must(t, client.(*net.TCPConn).CloseWrite())
	for scanner := wire.NewScanner(server, wire.Limits{}); ; {
		frame, err := scanner.Next()
		if errors.Is(err, io.EOF) {
			slices.Sort(arrived)
			return arrived
		}
		must(t, err)
		value, _ := wire.Field(frame.Body, "Term")
		term, _ := wire.Uint(value)
		arrived = append(arrived, int(term))
	}
}

// writeRecording records each change of testdata/changes.jsonl, and then some calls. It returns the calls that arrived.
func writeRecording(t *testing.T, program, file string) []int {
	api, l := server(freeAddress(t)), newLink(t)
	proxy := startProcess(t, program, "--listen", string(api), "--seed", "7", "--record", file)
	api.expect(t, http.StatusOK, "GET", "/version", "")
	changes := strings.NewReplacer("LISTEN", l.listen, "UPSTREAM", l.upstream.Addr().String()).Replace(string(readFile(t, "testdata/changes.jsonl")))
	for change := range strings.Lines(changes) {
		if got, err := api.request("POST", "/batch", `{"changes":[`+change+`]}`); err != nil || got.status != http.StatusOK {
			t.Fatalf("%s: %s, %v", change, got.body, err)
		}
	}
	arrived := l.call(t)
	proxy.stop(t, syscall.SIGTERM)
	return arrived
}

// A replay makes every step and every decision of a release's recording again. The test records the replay, and compares the two.
func TestStored_Recording(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		text, l := string(readFile(t, filepath.Join(folder, "recording.jsonl"))), newLink(t)
		first := decode[struct {
			Step struct {
				Changes []struct {
					Create struct{ Listen, Upstream string }
				}
			}
		}](t, strings.Split(text, "\n")[1]).Step.Changes[0].Create
		text = strings.NewReplacer(first.Listen, l.listen, first.Upstream, l.upstream.Addr().String()).Replace(text)
		recorded, err := record.Read(strings.NewReader(text))
		must(t, err)
		equal(t, "seed", recorded.Seed(), 7)

		const seed = 8 // another one, so that only the recording can lead to the same decisions
		var again bytes.Buffer
		session := record.New(record.Options{Seed: seed, Replay: recorded, Out: &again, Fields: []string{"Term", "Entries"}})
		proxy := chaos.NewServer(chaos.Options{Seed: seed, Recorder: session})
		t.Cleanup(func() { _, _ = proxy.Close(), session.Close() }) // if the test ends early
		session.Start(proxy)
		await(t, "the steps", func() error {
			report, err := session.Report()
			if len(report.Failed) > 0 {
				t.Fatalf("steps were rejected: %q", report.Failed)
			}
			if report.Made < report.Steps {
				return fmt.Errorf("%d of %d are made", report.Made, report.Steps)
			}
			return err
		})
		equal(t, "calls that arrived", l.call(t), readSaid(t, folder).Arrived)
		must(t, errors.Join(proxy.Close(), session.Close()))

		got, want := recordedLines(t, again.String()), recordedLines(t, text)
		equal(t, "number of lines", len(got), len(want))
		for i := range min(len(got), len(want)) {
			equal(t, fmt.Sprint("line ", i+2), got[i], want[i])
		}
	})
}

// recordedLines returns the lines after the first, without their times and their empty fields.
func recordedLines(t *testing.T, text string) (lines []string) {
	for line := range strings.Lines(strings.ReplaceAll(text, `"cause":"replay"`, `"cause":"control"`)) {
		fields := decode[map[string]any](t, line)
		delete(fields, "offset")
		dropEmpty(fields)
		normal, err := json.Marshal(fields)
		must(t, err)
		lines = append(lines, string(normal))
	}
	return lines[1:]
}

// dropEmpty removes the fields whose value means the same as their absence.
func dropEmpty(v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			dropEmpty(element)
		}
	case map[string]any:
		maps.DeleteFunc(v, func(name string, value any) bool {
			dropEmpty(value)
			if name == "probability" || name == "toxicity" || name == "enabled" { // their defaults are not zero
				return false
			}
			return value == nil || value == "" || value == 0.0 || value == false
		})
	}
}
