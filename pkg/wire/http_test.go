package wire

import (
	"crypto/tls"
	"io"
	"net/http"
	"strings"
	"testing"
)

// TestServer_TellsHTTPClientsTheirPort: the response and the log name the address that the client meant.
func TestServer_TellsHTTPClientsTheirPort(t *testing.T) {
	var log logBuffer
	closed := make(chan struct{}, 1)
	_, _, address := startServer(t, ServerOptions{
		HTTPAddress: "127.0.0.1:8101", Logger: log.logger(), OnClose: func(*Conn) { closed <- struct{}{} },
	})
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	resp, err := client.Get("http://" + address + "/v1/status")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	want := "received HTTP on the RPC port " + address + "; clients connect to 127.0.0.1:8101"
	if err != nil || resp.StatusCode != http.StatusMisdirectedRequest || string(text) != want+"\n" {
		t.Errorf("response %s %q, %v", resp.Status, text, err)
	}
	within(t, closed, "the end of the connection")
	if !strings.Contains(log.String(), want) {
		t.Errorf("log: %s", log.String())
	}
}

// TestServer_WarnsOnceAboutTLS: a peer that keeps dialling with TLS causes one warning, which names TLS.
func TestServer_WarnsOnceAboutTLS(t *testing.T) {
	var log logBuffer
	closed := make(chan struct{}, 1)
	_, _, address := startServer(t, ServerOptions{Logger: log.logger(), OnClose: func(*Conn) { closed <- struct{}{} }})
	for range 3 {
		if _, err := tls.Dial("tcp", address, nil); err == nil {
			t.Fatal("the handshake succeeded")
		}
		within(t, closed, "the end of the connection")
	}
	if got := log.String(); strings.Count(got, "WARN") != 1 || !strings.Contains(got, "use TLS on both sides") {
		t.Errorf("log: %s", got)
	}
}
