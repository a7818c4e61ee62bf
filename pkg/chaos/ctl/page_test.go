package ctl

import (
	"context"
	"flag"
	"net"
	"os"
	"regexp"
	"strings"
	"testing"

	"whitewater/pkg/chaos"
)

var update = flag.Bool("update", false, "write into docs/proxy/chaosproxy.md what the commands print now")

const page = "../../../docs/proxy/chaosproxy.md"

// What differs from run to run: times, durations and addresses.
var variable = regexp.MustCompile(`\d\d:\d\d:\d\d\.\d{3}|\b(\d+m)?\d+(\.\d+)?m?s\b|:\d{4,5}\b| +`)

// TestPage runs each command of docs/proxy/chaosproxy.md against a server, in its order, and compares what it prints.
func TestPage(t *testing.T) {
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	s := shell{t: t, url: serve(t), ports: make(map[string]string)}
	var got strings.Builder
	shown, gap := false, "" // whether the lines are output, and what has been empty behind it
	for line := range strings.Lines(string(text)) {
		command, is := strings.CutPrefix(line, "    $ chaosproxy ctl ")
		switch {
		case is:
			got.WriteString(gap + line)
			got.WriteString(indented(s.run(words(command))))
			shown, gap = true, ""
		case shown && line == "\n":
			gap = line
		case shown && strings.HasPrefix(line, "    "):
			gap = ""
		default:
			got.WriteString(gap + line)
			shown, gap = false, ""
		}
	}
	if *update {
		if err := os.WriteFile(page, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	have, want := strings.Split(string(text), "\n"), strings.Split(got.String(), "\n")
	for i := range max(len(have), len(want)) {
		if i >= len(have) || i >= len(want) || plain(have[i]) != plain(want[i]) {
			t.Fatalf("docs/proxy/chaosproxy.md differs from what the commands print from line %d on (go test ./pkg/chaos/ctl -update writes it):\n%s", i+1, got.String())
		}
	}
}

func plain(line string) string { return variable.ReplaceAllString(line, " ") }

// serve runs a server for the test.
func serve(t *testing.T) (url string) {
	server := chaos.NewServer(chaos.Options{Seed: 1})
	api, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- server.Serve(api) }()
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return "http://" + api.Addr().String()
}

// shell runs commands on free ports in place of those that the page names.
type shell struct {
	t     *testing.T
	url   string
	ports map[string]string // named, by real address
}

func (s *shell) run(args []string) string {
	s.t.Helper()
	var out, errs strings.Builder
	named := ""
	for i, a := range args {
		if i > 0 && args[i-1] == "--listen" {
			named, args[i] = a, "127.0.0.1:0"
		}
	}
	environment := Environment{
		Getenv: func(name string) string { return map[string]string{URLVariable: s.url}[name] },
		Stdin:  strings.NewReader(""), Stdout: &out, Stderr: &errs,
	}
	if code := Run(context.Background(), args, environment); code != exitDone {
		s.t.Fatalf("%q: exit code %d: %s", args, code, errs.String())
	}
	if _, address, ok := strings.Cut(strings.TrimSpace(out.String()), "listening on "); ok {
		s.ports[address] = named
	}
	text := out.String()
	for address, named := range s.ports {
		text = strings.ReplaceAll(text, address, named)
	}
	return text
}

// words splits a line as a shell does that knows single quotes.
func words(line string) []string {
	var all []string
	for i, part := range strings.Split(strings.TrimSpace(line), "'") {
		if i%2 == 1 {
			all = append(all, part)
		} else {
			all = append(all, strings.Fields(part)...)
		}
	}
	return all
}

func indented(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if line != "\n" {
			b.WriteString("    ")
		}
		b.WriteString(line)
	}
	return b.String()
}
