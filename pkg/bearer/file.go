package bearer

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// maxFileBytes limits a file with several tokens.
const maxFileBytes = 16 << 10

// ReadAll reads a file with one token on each line. It ignores empty lines and white space. It returns at least one token, or an error.
func ReadAll(path string) ([]Token, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(f, maxFileBytes+1))
	if err != nil {
		return nil, err
	}
	tokens, err := parseLines(string(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return tokens, nil
}

func parseLines(text string) ([]Token, error) {
	if len(text) > maxFileBytes {
		return nil, fmt.Errorf("the file has more than %d bytes: remove the tokens that no client uses", maxFileBytes)
	}
	var tokens []Token
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		token, err := parse(line)
		if err != nil {
			return nil, fmt.Errorf("line %d must be one token of %d to %d letters, digits or -._~+/=: make one with openssl rand -hex 32", i+1, minBytes, maxBytes)
		}
		tokens = append(tokens, token)
	}
	if len(tokens) == 0 {
		return nil, errors.New("the file has no token: make one with openssl rand -hex 32")
	}
	return tokens, nil
}

// File holds the tokens that a server accepts, and reloads them from their file. Its methods may be called concurrently.
type File struct {
	path   string
	log    *slog.Logger
	tokens atomic.Pointer[[]Token] // never empty

	loading sync.Mutex // guards problem, and keeps an older reading from replacing a newer one
	problem string     // why the last reload failed; "": it succeeded
}

// Load reads a file as ReadAll does. Reloads are logged to log.
func Load(path string, log *slog.Logger) (*File, error) {
	tokens, err := ReadAll(path)
	if err != nil {
		return nil, err
	}
	f := &File{path: path, log: log}
	f.tokens.Store(&tokens)
	return f, nil
}

// Accepts reports whether given is one of the tokens. Its timing does not reveal them.
func (f *File) Accepts(given string) bool {
	return slices.ContainsFunc(*f.tokens.Load(), func(t Token) bool { return t.Equals(given) })
}

// Allows reports whether a request has one of the tokens. Its timing does not reveal them.
func (f *File) Allows(r *http.Request) bool {
	return slices.ContainsFunc(*f.tokens.Load(), func(t Token) bool { return t.Allows(r) })
}

// Reload reads the file again. If the file is missing or invalid, the old tokens stay, so a mistake neither opens nor locks the server.
// Reload logs each change and each new problem.
func (f *File) Reload() {
	if info, err := os.Stat(f.path); err == nil && !info.Mode().IsRegular() {
		return // a pipe can be read only once, and opening it again could block
	}
	f.loading.Lock()
	defer f.loading.Unlock()
	tokens, err := ReadAll(f.path)
	if err != nil {
		if err.Error() != f.problem {
			f.log.Warn("the token file cannot be used, so this process keeps the old tokens", "err", err)
		}
		f.problem = err.Error()
		return
	}
	f.problem = ""
	if old := f.tokens.Swap(&tokens); !slices.Equal(*old, tokens) {
		f.log.Info("this process uses new tokens", "file", f.path, "tokens", len(tokens))
	}
}

// Watch calls Reload every second, until done is closed.
func (f *File) Watch(done <-chan struct{}) {
	for tick := time.Tick(time.Second); ; {
		select {
		case <-tick:
			f.Reload()
		case <-done:
			return
		}
	}
}
