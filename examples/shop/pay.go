package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
)

// ledger is the payment service. Each charge is a file named ORDER,KEY, so a retry with the same key adds nothing.
type ledger struct{ dir string }

func (l ledger) routes() http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("POST /charges", l.add)
	routes.HandleFunc("GET /charges", l.list)
	return routes
}

// add replies only when the charge would survive a power loss.
func (l ledger) add(w http.ResponseWriter, r *http.Request) {
	name := url.QueryEscape(r.FormValue("order")) + "," + url.QueryEscape(r.FormValue("key"))
	path := filepath.Join(l.dir, name)
	err := os.WriteFile(path, []byte("charged\n"), 0o600)
	if err == nil {
		err = errors.Join(fsync(path), fsync(l.dir))
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// list replies with a line for each charge, which names its order.
func (l ledger) list(w http.ResponseWriter, _ *http.Request) {
	charges, err := os.ReadDir(l.dir)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	for _, charge := range charges {
		order, _, _ := strings.Cut(charge.Name(), ",")
		fmt.Fprintln(w, order)
	}
}

func fsync(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}
