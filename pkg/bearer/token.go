package bearer

import (
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
)

// Token is a secret. The empty Token allows every request. Do not log it.
type Token string

const (
	minBytes = 16 // a shorter token could be guessed
	maxBytes = 1024
)

// form is the token syntax of RFC 6750.
var form = regexp.MustCompile(`^[A-Za-z0-9._~+/-]+=*$`)

// ReadFile reads a token from a file. White space around the token is ignored. If path is "", ReadFile returns the empty Token.
func ReadFile(path string) (Token, error) {
	if path == "" {
		return "", nil
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = f.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(f, maxBytes+1))
	if err != nil {
		return "", err
	}
	token, err := parse(string(text))
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return token, nil
}

func parse(text string) (Token, error) {
	token := strings.TrimSpace(text)
	if len(token) < minBytes || len(text) > maxBytes || !form.MatchString(token) {
		return "", fmt.Errorf("the file must contain one token of %d to %d letters, digits or -._~+/= and nothing else: make one with openssl rand -hex 32", minBytes, maxBytes)
	}
	return Token(token), nil
}

// Authorize adds the token to a client's request.
func (t Token) Authorize(r *http.Request) {
	if t != "" {
		r.Header.Set("Authorization", "Bearer "+string(t))
	}
}

// Allows reports whether a request has the token. Its timing does not reveal the token.
func (t Token) Allows(r *http.Request) bool {
	scheme, given, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	return t == "" || strings.EqualFold(scheme, "Bearer") && t.Equals(given)
}

// Equals compares the token with another. Its timing does not reveal the token.
func (t Token) Equals(given string) bool {
	want, got := sha256.Sum256([]byte(t)), sha256.Sum256([]byte(given))
	return subtle.ConstantTimeCompare(want[:], got[:]) == 1
}
