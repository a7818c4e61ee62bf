package watch

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"
)

func TestServers_TLS(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	address, story := relay(t, server.Listener.Addr().String())
	_, err := server.Client().Get("https://" + address)
	if got := story(); err != nil || !regexp.MustCompile(`^turn under \d+ bytes: ok( \| turn under \d+ bytes: ok)+$`).MatchString(got) {
		t.Errorf("%s (%v)", got, err)
	}
}
