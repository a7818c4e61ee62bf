package main

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/http/httptest"
	"time"
)

// serveVault answers under TLS.
func serveVault() error {
	listener, err := net.Listen("tcp", ":8443")
	if err != nil {
		return err
	}
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: newProvider()}}
	server.StartTLS()
	select {}
}

// pollVault is a worker: it gets no request.
func pollVault() error {
	client := http.Client{Timeout: time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	for {
		time.Sleep(queueTime)
		reply, err := client.Head("https://vault:8443/ping")
		if err == nil {
			reply.Body.Close()
		}
	}
}
