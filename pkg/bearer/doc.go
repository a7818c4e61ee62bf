// Package bearer protects an HTTP API with a secret that its clients know: the bearer token of RFC 6750.
//
//	token, err := bearer.ReadFile("token")
//	token.Authorize(request)          // the client
//	if !token.Allows(request) { … }   // the server
//
// A server whose token must change without a restart uses a [File]. It accepts several tokens and follows their file.
//
// A token is sent only in the Authorization header. It is never put in a URL, because logs and browsers keep URLs. This package does not
// encrypt anything: without TLS, anyone who can read the traffic can read the token.
package bearer
