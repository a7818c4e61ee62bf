package kv

import (
	"net"
	"net/http"
	"strings"

	"whitewater/pkg/kv/page"
)

// admit rejects requests that lack a token or come from a web page. It returns nil if the request is allowed.
func (s *Service) admit(w http.ResponseWriter, r *http.Request) *rejection {
	switch {
	case fromPage(r):
		return reject(http.StatusForbidden, "cross_origin", "web pages may not use this API")
	case s.options.LocalOnly && !isLocal(r.Host):
		return reject(http.StatusForbidden, "cross_origin",
			"the host %.100q is neither an IP address nor localhost: use one, or start the node with --token-file or --insecure", r.Host)
	case !s.authorized(r):
		w.Header().Set("WWW-Authenticate", "Bearer")
		return reject(http.StatusUnauthorized, "unauthorized", "missing or wrong token: send the header Authorization: Bearer TOKEN")
	}
	return nil
}

// authorized reports whether a request has a token that the options accept.
func (s *Service) authorized(r *http.Request) bool {
	if s.options.Tokens != nil {
		return s.options.Tokens.Allows(r)
	}
	return s.options.Token.Allows(r)
}

// refuseAccess writes why a request is not allowed. A browser that requests / gets an HTML page.
func refuseAccess(w http.ResponseWriter, r *http.Request, refused *rejection) {
	switch {
	case r.URL.Path != "/" || !page.Wanted(r):
		writeRejection(w, r, refused)
	case refused.status == http.StatusUnauthorized:
		page.WriteRefusal(w, refused.status, "The node wants a token, and a browser does not send it. Use the command raftnode status with --token-file.")
	default:
		page.WriteRefusal(w, refused.status, refused.body.Message)
	}
}

// fromPage reports whether a web page sent the request. This matters because any page that the user visits can send requests to local
// ports. It returns false if the user opened the node's address in a browser, or if the node's own page refreshes itself.
func fromPage(r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site")
	if site == "same-origin" && r.Method == http.MethodGet && r.URL.Path == "/" {
		site = "none"
	}
	return r.Header.Get("Origin") != "" || site != "" && site != "none" && r.Header.Get("Sec-Fetch-Mode") != "navigate"
}

// isLocal reports whether the host of a URL is an IP address or localhost.
func isLocal(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "" || host == "localhost" || net.ParseIP(strings.Trim(host, "[]")) != nil
}
