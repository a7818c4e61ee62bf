package kv

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// query returns the query parameters. It rejects parameters that "allowed" does not list. Only the parameter "exclude" may be repeated.
func query(r *http.Request, allowed ...string) (url.Values, error) {
	if r.URL.RawQuery == "" {
		return nil, nil
	}
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, badRequest("the query cannot be parsed: %v", err)
	}
	for name, given := range values {
		if !slices.Contains(allowed, name) {
			return nil, badRequest("unknown query parameter %q: %s", name, allowedText(allowed))
		}
		if len(given) > 1 && name != "exclude" {
			return nil, badRequest("query parameter %q is given %d times: give it once", name, len(given))
		}
	}
	return values, nil
}

func allowedText(allowed []string) string {
	if len(allowed) == 0 {
		return "this path takes none"
	}
	return "this path takes " + strings.Join(allowed, ", ")
}

// number reads a query parameter that must be in [least, most]. Without the parameter it returns byDefault.
func number(values url.Values, name string, byDefault, least, most uint64) (uint64, error) {
	if !values.Has(name) {
		return byDefault, nil
	}
	n, err := strconv.ParseUint(values.Get(name), 10, 64)
	if err != nil || n < least || n > most {
		return 0, badRequest("%s=%q must be a number from %d to %d", name, values.Get(name), least, most)
	}
	return n, nil
}

// key returns the key from the path. It may contain any byte.
func (s *Service) key(r *http.Request) (string, error) {
	key := strings.TrimPrefix(r.URL.Path, "/v1/kv/")
	return key, s.checkKey(len(key))
}

// checkKey rejects a key that is empty or too long.
func (s *Service) checkKey(length int) error {
	if length == 0 {
		return badRequest("the key is empty: it must have at least one byte")
	}
	if length > s.options.MaxKeyBytes {
		return tooLarge("the key has %d bytes: at most %d are allowed", length, s.options.MaxKeyBytes)
	}
	return nil
}

// checkLength rejects a request whose Content-Length is above the limit.
func (s *Service) checkLength(r *http.Request) error {
	if r.ContentLength > int64(s.options.MaxValueBytes) {
		return tooLarge("the body has %d bytes: at most %d are allowed", r.ContentLength, s.options.MaxValueBytes)
	}
	return nil
}

// body reads the request's body, up to MaxValueBytes.
func (s *Service) body(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, int64(s.options.MaxValueBytes)))
	if err != nil {
		if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
			return nil, tooLarge("the body has more than %d bytes", s.options.MaxValueBytes)
		}
		return nil, badRequest("the body cannot be read: %v", err)
	}
	return body, nil
}

// header returns a header's value and whether it is given. It rejects a repeated header.
func header(r *http.Request, name string) (string, bool, error) {
	given := r.Header.Values(name)
	if len(given) > 1 {
		return "", false, badRequest("header %s is given %d times: give it once", name, len(given))
	}
	if len(given) == 0 {
		return "", false, nil
	}
	return given[0], true, nil
}

// sessionHeaders reads Session-Id and Session-Seq. Without them it returns zeros.
func sessionHeaders(r *http.Request) (id, sequence uint64, err error) {
	idText, hasID, err := header(r, "Session-Id")
	if err != nil {
		return 0, 0, err
	}
	sequenceText, hasSequence, err := header(r, "Session-Seq")
	if err != nil {
		return 0, 0, err
	}
	if !hasID && !hasSequence {
		return 0, 0, nil
	}
	if !hasID || !hasSequence {
		return 0, 0, badRequest("Session-Id and Session-Seq must be given together")
	}
	if id, err = positive("Session-Id", idText); err != nil {
		return 0, 0, err
	}
	if sequence, err = positive("Session-Seq", sequenceText); err != nil {
		return 0, 0, err
	}
	return id, sequence, nil
}

func positive(name, text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil || n == 0 {
		return 0, badRequest("%s %q must be a decimal number above 0", name, text)
	}
	return n, nil
}

// condition reads If-Match: "REVISION" or If-None-Match: *.
func condition(r *http.Request) (Condition, uint64, error) {
	match, hasMatch, err := header(r, "If-Match")
	if err != nil {
		return Always, 0, err
	}
	noneMatch, hasNoneMatch, err := header(r, "If-None-Match")
	if err != nil {
		return Always, 0, err
	}
	switch {
	case hasMatch && hasNoneMatch:
		return Always, 0, badRequest("give If-Match or If-None-Match, not both")
	case hasNoneMatch && noneMatch != "*":
		return Always, 0, badRequest("If-None-Match %q must be *", noneMatch)
	case hasNoneMatch:
		return IfAbsent, 0, nil
	case !hasMatch:
		return Always, 0, nil
	}
	text, opened := strings.CutPrefix(match, `"`)
	text, closed := strings.CutSuffix(text, `"`)
	revision, err := strconv.ParseUint(text, 10, 64)
	if !opened || !closed || err != nil || revision == 0 {
		return Always, 0, badRequest(`If-Match %q must be one revision in double quotes, such as "17"`, match)
	}
	return IfRevision, revision, nil
}
