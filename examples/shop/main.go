package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"
)

func main() {
	log.SetFlags(0)
	fixed := flag.Bool("fixed", false, "remove the planted bug: retry a charge with the same idempotency key")
	flag.Parse()
	var err error
	switch flag.Arg(0) {
	case "api":
		err = serve(api{pay: os.Getenv("PAY"), fixed: *fixed}.routes())
	case "pay":
		err = serve(ledger{dir: os.Getenv("DATA")}.routes())
	case "order":
		err = placeOrder(os.Getenv("WHITEWATER_API_ADDR_HTTP"))
	case "check":
		err = checkCharges(os.Getenv("WHITEWATER_PAY_ADDR_HTTP"))
	default:
		log.Fatal("usage: shop [--fixed] api|pay|order|check")
	}
	if err != nil {
		log.Fatal(err)
	}
}

func serve(routes http.Handler) error {
	address := os.Getenv("LISTEN")
	if address == "" {
		address = "127.0.0.1:8080"
	}
	return http.ListenAndServe(address, routes)
}

// call makes one request on a connection of its own, and returns the body of the reply. A real service would keep a pool.
func call(method, target string, form url.Values, timeout time.Duration) (string, error) {
	request, err := http.NewRequest(method, target, strings.NewReader(form.Encode()))
	if err != nil {
		return "", err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	client := http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}
	reply, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %s", method, target, reply.Status)
	}
	body, err := io.ReadAll(reply.Body)
	return string(body), err
}
