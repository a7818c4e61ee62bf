package main

import (
	"fmt"
	"log"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const clientTimeout = 10 * time.Second

// placeOrder places a new order. If the API accepts it, a file of its name in the working directory records that.
func placeOrder(apiAddress string) error {
	order := fmt.Sprintf("order-%d", rand.Int64N(1e12))
	if _, err := call(http.MethodPost, "http://"+apiAddress+"/orders", url.Values{"order": {order}}, clientTimeout); err != nil {
		log.Print(err) // an error during a fault is no bug
		return nil
	}
	return os.WriteFile(order, nil, 0o600)
}

// checkCharges returns an error if an order is charged twice, or an accepted order is not charged.
func checkCharges(payAddress string) error {
	charges, err := call(http.MethodGet, "http://"+payAddress+"/charges", nil, clientTimeout)
	if err != nil {
		return err
	}
	charged := map[string]bool{}
	for order := range strings.FieldsSeq(charges) {
		if charged[order] {
			return fmt.Errorf("%s was charged twice", order)
		}
		charged[order] = true
	}
	accepted, err := filepath.Glob("order-*")
	if err != nil {
		return err
	}
	for _, order := range accepted {
		if !charged[order] {
			return fmt.Errorf("%s was accepted, but never charged", order)
		}
	}
	return nil
}
