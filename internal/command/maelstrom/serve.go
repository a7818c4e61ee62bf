package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/runfolder"
)

// Serve shows the runs of a store at an address, until ctx ends.
func Serve(ctx context.Context, out io.Writer, store, address string) error {
	root, err := os.OpenRoot(store) // no link leads out of it
	if err != nil {
		return shell.Usage("%w: run a test in this folder first, or name the folder of its results with --store", err)
	}
	defer func() { _ = root.Close() }() // it was only read
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return shell.Usage("%w: choose another --port or --host", err)
	}
	server := &http.Server{Handler: pages(root, isLoopback(listener.Addr().String())), ReadHeaderTimeout: time.Minute}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })() // Serve returns then
	fmt.Fprintf(out, "the runs in %s are at http://%s/\n", store, listener.Addr())
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func isLoopback(address string) bool {
	host := (&url.URL{Host: address}).Hostname()
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.IsLoopback()
}

// pages serves the list of runs and their files. If it is "local", it refuses other host names, behind which a foreign page could read them.
func pages(root *os.Root, local bool) http.Handler {
	files := http.FileServerFS(root.FS())
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch ext := path.Ext(r.URL.Path); {
		case local && !isLoopback(r.Host):
			http.Error(w, "use the address that the command has printed", http.StatusForbidden)
		case r.URL.Path == "/":
			_ = template.Must(template.New("").Parse(listPage)).Execute(w, runsIn(root)) // only the connection can fail
		case ext != "" && ext != ".html" && r.URL.Path[len(r.URL.Path)-1] != '/':
			w.Header().Set("Content-Type", "text/plain; charset=utf-8") // a node's output is no page, whatever it looks like
			fallthrough
		default:
			files.ServeHTTP(w, r)
		}
	})
}

// listed is a run in the list.
type listed struct {
	runfolder.Result
	Path string
}

// runsIn returns the runs that have a result, newest first.
func runsIn(root *os.Root) (runs []listed) {
	results, _ := fs.Glob(root.FS(), "*/*/"+runfolder.ResultFile) // the pattern is correct
	for _, name := range results {
		dir := path.Dir(name)
		folder := runfolder.Folder{Dir: filepath.Join(root.Name(), dir)}
		if result, err := folder.Result(); err == nil && path.Base(dir) != "latest" {
			runs = append(runs, listed{result, dir})
		}
	}
	slices.SortFunc(runs, func(a, b listed) int { return b.Started.Compare(a.Started) })
	return runs
}

const listPage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Runs</title>
<style>
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
body { max-width: 75rem; margin: 2rem auto; padding: 0 1rem }
td, th { padding: .3rem 1rem .3rem 0; text-align: left; vertical-align: top; white-space: nowrap }
td:last-child { white-space: normal }
.pass { color: light-dark(#146c2e, #6dd58c) } .fail { color: light-dark(#b3261e, #f2b8b5); font-weight: bold }
</style>
<h1>Runs</h1>
{{if .}}<table>
<tr><th>started<th>workload<th>verdict<th>files<th>summary
{{range .}}<tr><td><a href="/{{.Path}}/report.html">{{.Started.Format "2006-01-02 15:04:05"}}</a><td>{{.Scenario}}<td class="{{.Verdict}}">{{.Verdict}}
<td><a href="/{{.Path}}/results.edn">figures</a>, <a href="/{{.Path}}/node-logs/">logs</a>, <a href="/{{.Path}}/">all</a><td>{{printf "%.300s" .Summary}}
{{end}}</table>{{else}}<p>No test has ended yet.{{end}}
</html>
`
