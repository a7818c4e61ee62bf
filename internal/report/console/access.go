package console

import (
	"net"
	"net/http"
	"net/netip"
)

// policy lets the page load its own files and talk to its own server, and nothing else.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// guard rejects requests that could come from another site's page, and API requests without the token.
func (c *Console) guard(pages, api http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", pages)
	mux.HandleFunc("/api/", func(w http.ResponseWriter, r *http.Request) {
		if !c.options.Token.Allows(r) {
			w.Header().Set("WWW-Authenticate", "Bearer")
			fail(w, &refusal{http.StatusUnauthorized, "the token is missing or wrong: open the address that was printed when the cluster started, or send the header Authorization: Bearer TOKEN"})
			return
		}
		api.ServeHTTP(w, r)
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		header.Set("Content-Security-Policy", policy)
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Referrer-Policy", "no-referrer")
		header.Set("Cache-Control", "no-store")
		switch origin := r.Header.Get("Origin"); {
		case !isLoopback(r.Host): // DNS rebinding: an attacker's host name can resolve to this machine
			fail(w, &refusal{http.StatusMisdirectedRequest, "the console answers only to 127.0.0.1, [::1] and localhost"})
		case origin != "" && origin != "http://"+r.Host:
			fail(w, &refusal{http.StatusForbidden, "pages of other sites cannot use the console"})
		default:
			mux.ServeHTTP(w, r)
		}
	})
}

// isLoopback reports whether the Host of a request means this machine.
func isLoopback(hostport string) bool {
	host, _, err := net.SplitHostPort(hostport)
	if err != nil {
		return false // no port means port 80, which the console never uses
	}
	address, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && address.IsLoopback()
}
