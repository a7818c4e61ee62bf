package up

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"whitewater/internal/base/shell"
	"whitewater/internal/launch"
	"whitewater/internal/report/console"
	"whitewater/internal/runner"
	"whitewater/pkg/bearer"
)

// TokenPath returns the file with the token of the console in dir.
func TokenPath(dir string) string { return filepath.Join(dir, "console.token") }

// consoleToken returns the console's token from dir, and creates it if there is none. The token is reused, so a page that is still open
// works again after the next "harness up".
func consoleToken(dir string) (bearer.Token, error) {
	path := TokenPath(dir)
	if token, err := bearer.ReadFile(path); !errors.Is(err, fs.ErrNotExist) {
		return token, err
	}
	token := rand.Text()
	return bearer.Token(token), os.WriteFile(path, []byte(token+"\n"), 0o600)
}

// startConsole serves the page of a running cluster on the same port as the harness's metrics. It returns the URL to open.
func (v *server) startConsole(standing *runner.Standing, m *metrics) (*console.Console, string, error) {
	f, s := v.Options, v.suite
	token, err := consoleToken(f.Dir)
	if err != nil {
		return nil, "", err
	}
	base, c, proxyCommand := v.State.Metrics, standing.Cluster(), s.Programs.TypedProxy()+" ctl"
	if f.FreePorts {
		proxyCommand += " --host " + c.ProxyURL()
	}
	offered, err := offer(s, f.built)
	if err != nil {
		return nil, "", err
	}
	page, err := console.New(console.Options{
		System: s.System, Cluster: c, Proxy: standing.Proxy().Client, Token: token, Scenarios: offered,
		OnNodes: func(nodes []string) {
			if err := v.State.with(c, nodes).write(f.Dir); err != nil {
				slog.Error("cannot update the list of nodes for Prometheus", "err", err)
			}
		},
		Shell: console.Shell{
			Node: withDir("node", f.Dir), Load: withDir("load", f.Dir), Proxy: proxyCommand, Client: shell.Typed(filepath.Join(s.Programs.Dir, launch.OwnNode)),
			URL: base, TokenFile: shell.Shortened(TokenPath(f.Dir)), ProxyURL: c.ProxyURL(), ProxyTokenFile: s.TokenFile,
		},
	})
	if err != nil {
		return nil, "", err
	}
	m.mux.Handle("/", page)
	if f.Tour {
		base += "/?tour"
	} else {
		base += "/"
	}
	return page, base + "#" + string(token), nil
}
