package bearer

import (
	"bytes"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const other = "fedcba9876543210"

func TestParseLines(t *testing.T) {
	t.Parallel()
	for _, text := range []string{secret + "\n" + other, "\ufeff" + secret + "\r\n\r\n  " + other + " \r\n"} {
		if got, err := parseLines(text); err != nil || !slices.Equal(got, []Token{secret, other}) {
			t.Errorf("%q: %q, %v", text, got, err)
		}
	}
	for text, want := range map[string]string{
		"":                                 "no token",
		" \n":                              "no token",
		secret + "\nshort":                 "line 2",
		secret + " " + other:               "line 1",
		strings.Repeat(secret+"\n", 1<<10): "more than 16384 bytes",
	} {
		if _, err := parseLines(text); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), secret) {
			t.Errorf("%.40q: %v, want an error with %q that shows no token", text, err, want)
		}
	}
}

// A file that cannot be used neither opens the server nor locks it.
func TestFile_Reload(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "tokens")
	write := func(text string) {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(secret)
	var log bytes.Buffer
	f, err := Load(path, slog.New(slog.NewTextHandler(&log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		text string
		want []Token
	}{
		{secret + "\n" + other, []Token{secret, other}},
		{other, []Token{other}},
		{"", []Token{other}},
		{"", []Token{other}},
		{secret + "\n?", []Token{other}},
		{secret, []Token{secret}},
	} {
		write(step.text)
		f.Reload()
		for _, token := range []Token{secret, other, ""} {
			r := httptest.NewRequest(http.MethodGet, "/", nil)
			token.Authorize(r)
			if want := slices.Contains(step.want, token); f.Allows(r) != want || f.Accepts(string(token)) != want {
				t.Errorf("after %q: token %q is accepted: %v, want %v", step.text, token, !want, want)
			}
		}
	}
	if text := log.String(); strings.Count(text, "keeps the old tokens") != 2 || strings.Contains(text, secret) {
		t.Errorf("want one warning for each problem, and no token:\n%s", text)
	}
}
