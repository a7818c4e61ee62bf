package main

import (
	"crypto/rand"
	"net/http"
	"net/url"
	"time"
)

// api accepts an order once it is charged.
type api struct {
	pay   string // the address of the payment service
	fixed bool
}

func (a api) routes() http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("POST /orders", func(w http.ResponseWriter, r *http.Request) {
		if err := a.charge(r.FormValue("order")); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	return routes
}

func (a api) charge(order string) (err error) {
	for range 3 {
		key := rand.Text() // the bug: each try has a new idempotency key
		if a.fixed {
			key = order
		}
		err = a.postCharge(order, key)
		if err == nil {
			break
		}
	}
	return err
}

func (a api) postCharge(order, key string) error {
	form := url.Values{"order": {order}, "key": {key}}
	_, err := call(http.MethodPost, "http://"+a.pay+"/charges", form, 3*time.Second)
	return err
}
