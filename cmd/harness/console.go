package main

import (
	"cmp"
	"crypto/rand"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"whitewater/internal/shell"
	"whitewater/pkg/bearer"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/console"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/system"
)

func consoleTokenPath(dir string) string { return filepath.Join(dir, "console.token") }

// consoleToken returns the console's token from dir, and creates it if there is none. The token is reused, so a page that is still open
// works again after the next "harness up".
func consoleToken(dir string) (bearer.Token, error) {
	path := consoleTokenPath(dir)
	if token, err := bearer.ReadFile(path); !errors.Is(err, fs.ErrNotExist) {
		return token, err
	}
	token := rand.Text()
	return bearer.Token(token), os.WriteFile(path, []byte(token+"\n"), 0o600)
}

// startConsole serves the page of a running cluster on the same port as the harness's metrics. It returns the URL to open.
func startConsole(f upFlags, sys *system.System, c *cluster.Cluster, proxy scenario.Network, m *metrics) (observers, string, error) {
	token, err := consoleToken(f.dir)
	if err != nil {
		return observers{}, "", err
	}
	base := m.url
	seen, proxyCommand := observers{metrics: m}, f.programs.typedProxy()+" ctl"
	if f.freePorts {
		proxyCommand += " --host " + c.ProxyURL()
	}
	offered, err := offer(f, sys)
	if err != nil {
		return observers{}, "", err
	}
	seen.page, err = console.New(console.Options{
		System: sys, Cluster: c, Proxy: proxy.Client, Token: token, Scenarios: offered,
		OnNodes: func(nodes []string) {
			if _, err := writeState(f.dir, m.url, c, nodes); err != nil {
				slog.Error("cannot update the list of nodes for Prometheus", "err", err)
			}
		},
		Shell: console.Shell{
			Node: withDir("node", f.dir), Load: withDir("load", f.dir), Proxy: proxyCommand, Client: shell.Quote(typed(filepath.Join(f.programs.dir, "raftnode"))),
			URL: base, TokenFile: shortened(consoleTokenPath(f.dir)), ProxyURL: c.ProxyURL(), ProxyTokenFile: f.token,
		},
	})
	if err != nil {
		return observers{}, "", err
	}
	m.mux.Handle("/", seen.page)
	if f.tour {
		base += "/?tour"
	} else {
		base += "/"
	}
	return seen, base + "#" + string(token), nil
}

// shortened makes path relative to the working directory. A path outside that directory is returned unchanged.
func shortened(path string) string {
	here, err := os.Getwd()
	if err != nil {
		return path
	}
	short, err := filepath.Rel(here, path)
	if err != nil || !filepath.IsLocal(short) {
		return path
	}
	return cmp.Or(short, path)
}

// observers receive each operation of the load when it ends.
type observers struct {
	metrics *metrics
	page    *console.Console
}

func (c observers) done(op load.Operation) {
	c.metrics.done(op)
	c.page.Done(op)
}
