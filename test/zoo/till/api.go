package main

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// providerTimeout has as many seconds as a double charge has charges, so that a test's message fits both.
	providerTimeout = 2 * time.Second
	// queueTime lets a job begin after its request was answered.
	queueTime = 30 * time.Millisecond
	// backOff outlasts the test that waits for a job.
	backOff = 2 * testLimit
)

// api is the service under test.
type api struct {
	pay      peer
	folder   string
	finished sync.Map // has the identifiers of jobs
	seats    sync.Map // has the names of those that are taken

	openUntil atomic.Int64 // of the circuit breaker
}

func newAPI(folder string) http.Handler {
	a := &api{pay: peer{"http://pay:5000", providerTimeout}, folder: folder}
	mux := http.NewServeMux()
	for _, sound := range []string{"orders", "gifts", "fees"} {
		mux.Handle("POST /"+sound, action(a.charge))
	}
	mux.Handle("POST /renewals", action(a.chargeAgainAfterError))
	mux.Handle("POST /tickets", action(a.chargeAgainAfterTimeout))
	mux.Handle("GET /statements/{id}", query(a.statement))
	mux.Handle("GET /accounts/{id}", query(a.logIn))
	mux.Handle("GET /invoices/{id}", query(a.statementOrNothing))
	mux.Handle("POST /patient-jobs", a.inBackground(a.chargeUntilDone))
	mux.Handle("POST /careless-jobs", a.inBackground(a.charge))
	mux.Handle("POST /eager-jobs", a.inBackground(a.chargeAgainAfterError))
	mux.Handle("GET /jobs/{id}", query(a.stateOfJob))
	mux.HandleFunc("PUT /uploads/{id}", a.saveWithoutSync)
	mux.Handle("GET /uploads/", http.StripPrefix("/uploads", http.FileServer(http.Dir(folder))))
	mux.HandleFunc("POST /seats/{id}", a.takeSeat)
	mux.HandleFunc("DELETE /seats/{id}", a.freeSeat)
	mux.Handle("POST /live/graphql", a.priceOr(`{"data": null, "errors": [{"message": "the provider is down"}]}`))
	mux.Handle("POST /cached/graphql", a.priceOr(`{"data": {"price": 1100}}`))
	a.addOutages(mux)
	a.addForms(mux)
	return mux
}

func (a *api) charge(id string) error {
	_, err := a.pay.call("POST", "/charges", id)
	return err
}

func (a *api) chargeAgainAfterError(id string) error {
	err := a.charge(id)
	if err != nil {
		return a.charge(id)
	}
	return nil
}

func (a *api) chargeAgainAfterTimeout(id string) error {
	err := a.charge(id)
	if os.IsTimeout(err) {
		return a.charge(id)
	}
	return err
}

// chargeUntilDone repeats a charge only if the provider does not have it.
func (a *api) chargeUntilDone(id string) error {
	err := a.charge(id)
	for err != nil {
		time.Sleep(backOff)
		var amounts string
		amounts, err = a.statement(id)
		if err == nil && amounts == "" {
			err = a.charge(id)
		}
	}
	return nil
}

func (a *api) statement(id string) (string, error) { return a.pay.call("GET", "/charges/"+id, "") }

func (a *api) logIn(id string) (string, error) {
	_, _ = a.pay.call("GET", "/ping", "") // a pool also hides the failure of its ping
	return a.pay.call("GET", "/sessions/"+id, "")
}

func (a *api) statementOrNothing(id string) (string, error) {
	_, err := a.logIn(id)
	if err != nil {
		return "", err
	}
	amounts, _ := a.statement(id) // the bug
	return amounts, nil
}

// priceOr returns a route of GraphQL. Without the provider, it sends the fallback, also with the status 200.
func (a *api) priceOr(fallback string) query {
	return func(string) (string, error) {
		_, err := a.pay.call("GET", "/ping", "")
		if err != nil {
			return fallback, nil
		}
		return `{"data": {"price": 1200}}`, nil
	}
}

// inBackground returns a route that answers at once. It drops a job that fails.
func (a *api) inBackground(job action) action {
	return func(id string) error {
		time.AfterFunc(queueTime, func() {
			err := job(id)
			if err == nil {
				a.finished.Store(id, true)
			}
		})
		return nil
	}
}

func (a *api) stateOfJob(id string) (string, error) {
	if _, isFinished := a.finished.Load(id); isFinished {
		return "finished", nil
	}
	return "open", nil
}

func (a *api) saveWithoutSync(w http.ResponseWriter, r *http.Request) {
	content, err := io.ReadAll(r.Body)
	if err == nil {
		err = os.WriteFile(filepath.Join(a.folder, filepath.Base(r.URL.Path)), content, 0o644)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

func (a *api) takeSeat(w http.ResponseWriter, r *http.Request) {
	if _, isTaken := a.seats.LoadOrStore(r.PathValue("id"), true); isTaken {
		http.Error(w, "taken", http.StatusConflict)
	}
}

func (a *api) freeSeat(_ http.ResponseWriter, r *http.Request) { a.seats.Delete(r.PathValue("id")) }
