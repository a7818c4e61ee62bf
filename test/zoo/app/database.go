package main

import (
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// database is sound: it syncs each change before it replies, and exits if that fails. Every write is safe to repeat.
type database struct {
	mu      sync.Mutex
	journal *os.File
	charges map[string]map[string]bool // the idempotency keys of each order's charges
	locks   map[string]string          // the first owner of each lock
	leases  map[string]lease           // by order; a restart ends them
}

// leaseTime is longer than any job, unless its worker is paused.
const leaseTime = 10 * time.Second

type lease struct {
	owner string
	ends  time.Time
}

func runDatabase(folder string) error {
	db := &database{charges: map[string]map[string]bool{}, locks: map[string]string{}, leases: map[string]lease{}}
	err := db.open(folder)
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	handle := func(pattern string, answer func(*http.Request) string) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			db.mu.Lock()
			defer db.mu.Unlock()
			fmt.Fprintln(w, answer(r))
		})
	}
	handle("PUT /orders/{id}", func(r *http.Request) string {
		db.commit("order", r.PathValue("id"), "-")
		return "placed"
	})
	handle("PUT /charges/{id}", func(r *http.Request) string {
		db.commit("charge", r.PathValue("id"), r.FormValue("key"))
		return "charged"
	})
	handle("PUT /locks/{name}", func(r *http.Request) string {
		db.commit("lock", r.PathValue("name"), r.FormValue("owner"))
		return db.locks[r.PathValue("name")]
	})
	handle("PUT /leases/{id}", func(r *http.Request) string { return db.lease(r.PathValue("id"), r.FormValue("owner")) })
	handle("DELETE /leases", func(*http.Request) string {
		clear(db.leases)
		return "removed"
	})
	handle("GET /charges/{id}", func(r *http.Request) string { return fmt.Sprint(len(db.charges[r.PathValue("id")])) })
	mux.HandleFunc("GET /open", db.serveOpen)
	handle("GET /doubled", func(*http.Request) string { return db.ordersWith(func(charges int) bool { return charges > 1 }) })
	handle("DELETE /orders", func(*http.Request) string {
		db.commit("clear", "-", "-")
		return "removed"
	})
	return http.ListenAndServe(databasePort, mux)
}

// lease returns who may work on an order.
func (db *database) lease(id, owner string) string {
	if time.Now().After(db.leases[id].ends) {
		db.leases[id] = lease{owner, time.Now().Add(leaseTime)}
	}
	return db.leases[id].owner
}

// serveOpen lists the orders without a charge. With the parameter "wait", it waits until there are some. No "group" exists.
func (db *database) serveOpen(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("group") != "" {
		http.NotFound(w, r)
		return
	}
	for r.Context().Err() == nil {
		db.mu.Lock()
		open := db.ordersWith(func(charges int) bool { return charges == 0 })
		db.mu.Unlock()
		if open != "" || r.FormValue("wait") == "" {
			fmt.Fprintln(w, open)
			return
		}
		time.Sleep(pace / 5)
	}
}

// open replays the journal, and makes it durable. No fault of the zoo tears a line.
func (db *database) open(folder string) error {
	journal, err := os.OpenFile(filepath.Join(folder, "journal"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	db.journal = journal
	text, err := io.ReadAll(journal)
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		db.apply(words[0], words[1], words[2])
	}
	err = journal.Sync()
	if err != nil {
		return err
	}
	parent, err := os.Open(folder)
	if err != nil {
		return err
	}
	defer parent.Close()
	return parent.Sync()
}

func (db *database) commit(change, name, value string) {
	_, err := fmt.Fprintln(db.journal, change, name, value)
	if err == nil {
		err = db.journal.Sync()
	}
	if err != nil {
		log.Fatal(err)
	}
	db.apply(change, name, value)
}

func (db *database) apply(change, name, value string) {
	switch change {
	case "order", "charge":
		if db.charges[name] == nil {
			db.charges[name] = map[string]bool{}
		}
		if change == "charge" {
			db.charges[name][value] = true
		}
	case "lock":
		if db.locks[name] == "" {
			db.locks[name] = value
		}
	case "clear":
		clear(db.charges)
	}
}

func (db *database) ordersWith(matches func(charges int) bool) string {
	orders := slices.Sorted(maps.Keys(db.charges))
	orders = slices.DeleteFunc(orders, func(id string) bool { return !matches(len(db.charges[id])) })
	return strings.Join(orders, " ")
}
