package chaos

import (
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Toxiproxy's published command line, which tools.mod names, and the published client for Node, run against our server.

// echoUpstream starts a server that sends back what it receives, and then the end of the stream.
func echoUpstream(t *testing.T) string {
	t.Helper()
	ln := listener(t)
	go func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			go func(c net.Conn) {
				_, _ = io.Copy(c, c)
				_ = c.Close()
			}(c)
		}
	}()
	return ln.Addr().String()
}

// install runs a program that fetches or builds a client, and returns its output. If that fails, the test is skipped, except in CI.
func install(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	if testing.Short() {
		t.Skip("-short: " + program + " is not asked to install anything")
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	var problems strings.Builder
	cmd.Dir, cmd.Stderr = dir, &problems
	out, err := cmd.Output()
	switch {
	case err == nil:
	case os.Getenv("CI") == "":
		t.Skipf("needs %s: it cannot install the client: %s: %v\n%s%s", program, strings.Join(args, " "), err, out, &problems)
	default:
		t.Fatalf("%s %s: %v\n%s%s", program, strings.Join(args, " "), err, out, &problems)
	}
	return strings.TrimSpace(string(out))
}

func TestPublished_NodeClient(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("testdata/node")))
	install(t, dir, "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund")
	f := newProxyFixture(t, Options{})
	drive := exec.CommandContext(t.Context(), "node", "drive.mjs", f.url, echoUpstream(t))
	drive.Dir = dir
	if out, err := drive.CombinedOutput(); err != nil || string(out) != "done\n" {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestPublished_CommandLine(t *testing.T) {
	t.Parallel()
	program := install(t, "", "go", "tool", "-modfile=../../tools.mod", "-n", "cli") // the build cache keeps it
	f := newProxyFixture(t, Options{})
	upstream, free := echoUpstream(t), listener(t)
	addr := strings.Replace(free.Addr().String(), "127.0.0.1", "127.0.0.2", 1) // where no dial takes the port meanwhile
	must(t, free.Close())
	for _, row := range []struct{ args, want string }{
		{"list", ""},
		{"create -l ADDR -u UPSTREAM redis", "Created new proxy redis\n"},
		{"create -l ADDR -u UPSTREAM redis", "Failed to create proxy: Create: HTTP 409: proxy already exists"},
		{"ls", "redis\tADDR\tUPSTREAM\tenabled\t0\n"},
		{"toxic add -t latency -a latency=5 -a jitter=1 redis", "Added downstream latency toxic 'latency_downstream' on proxy 'redis'\n"},
		{"toxic add -t latency -a latency=5 redis", "HTTP 409: toxic already exists"},
		{"toxic add -t nothing redis", "HTTP 400: invalid toxic type"},
		{"t a -t bandwidth -n slow -u --tox 0.5 -a rate=1000 redis", "Added upstream bandwidth toxic 'slow' on proxy 'redis'\n"},
		{"inspect redis", "slow\ttype=bandwidth\tstream=upstream\ttoxicity=0.50\tattributes=[\trate=1000\t]\nlatency_downstream\ttype=latency\tstream=downstream\ttoxicity=1.00\tattributes=[\tjitter=1\tlatency=5\t]\n"},
		{"toxic update -n slow --tox 0.25 -a rate=2000 redis", "Updated toxic 'slow' on proxy 'redis'\n"},
		{"ins redis", "slow\ttype=bandwidth\tstream=upstream\ttoxicity=0.25\tattributes=[\trate=2000\t]"},
		{"toxic remove -n slow redis", "Removed toxic 'slow' on proxy 'redis'\n"},
		{"t d -n slow redis", "HTTP 404: toxic not found"},
		{"toggle redis", "Proxy redis is now disabled\n"},
		{"tog redis", "Proxy redis is now enabled\n"},
		{"delete redis", "Deleted proxy redis\n"},
		{"d redis", "Failed to retrieve proxy redis: HTTP 404: proxy not found"},
	} {
		fill := strings.NewReplacer("ADDR", addr, "UPSTREAM", upstream)
		cli := exec.CommandContext(t.Context(), program, strings.Fields(fill.Replace(row.args))...)
		cli.Env = append(os.Environ(), "TOXIPROXY_URL="+f.url)
		out, _ := cli.CombinedOutput() // what it says tells of a failure, too
		if want := fill.Replace(row.want); !strings.Contains(string(out), want) || want == "" && len(out) > 0 {
			t.Errorf("toxiproxy-cli %s:\n%q, want\n%q", row.args, out, want)
		}
	}
}
