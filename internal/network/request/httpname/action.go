package httpname

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/url"
	"strings"

	"whitewater/internal/network/request"
)

// This file names the operations of an API with a single path, as in "POST /api.php action=edit".

const (
	urlEncoded    = "x-www-form-urlencoded"
	multipartForm = "multipart/form-data"

	maxSearched   = 8 << 10 // bytes of a body
	longestAction = 64
)

// namesAction reports whether APIs use a field to choose their operation. Fields such as method, type or command often hold a user's data.
func namesAction(field string) bool {
	switch strings.ToLower(field) {
	case "action", "op", "operation", "wsfunction":
		return true
	}
	return false
}

// actionOf returns the part of a name for a field. It keeps the value only if that looks like words of the program.
func actionOf(field, value string) string {
	if value == "" {
		return ""
	}
	hidden := field + "=" + request.Value
	if len(value) > longestAction {
		return hidden
	}
	for word := range strings.SplitSeq(value, "_") {
		if request.Word(word) != word {
			return hidden
		}
	}
	return field + "=" + value
}

// actionInQuery returns "" if the query of a target names none.
func actionInQuery(target string) string {
	_, query, _ := strings.Cut(target, "?")
	return actionInForm(query)
}

func actionInForm(form string) string {
	for pair := range strings.SplitSeq(form, "&") {
		field, encoded, _ := strings.Cut(pair, "=")
		if !namesAction(field) {
			continue
		}
		value, _ := url.QueryUnescape(encoded) // a broken one names nothing
		return actionOf(field, value)
	}
	return ""
}

// actionInBody takes the beginning of a body. "needsMore" says that the rest could name an action.
func actionInBody(contentType string, body []byte, isWhole bool) (action string, needsMore bool) {
	isLast := isWhole || len(body) >= maxSearched
	isWhole = isWhole && len(body) <= maxSearched
	body = body[:min(len(body), maxSearched)]
	kind, parameters, _ := mime.ParseMediaType(contentType) // JSON needs none
	start := bytes.TrimSpace(body)
	switch {
	case bytes.HasPrefix(start, []byte("{")):
		action, needsMore = actionInObject(body)
	case bytes.HasPrefix(start, []byte("[")):
	case kind == multipartForm:
		action, needsMore = actionInParts(body, parameters["boundary"]), true
	case strings.HasSuffix(kind, urlEncoded) && isWhole:
		action = actionInForm(string(body))
	case strings.HasSuffix(kind, urlEncoded): // its last field may go on
		action, needsMore = actionInForm(string(body[:max(0, bytes.LastIndexByte(body, '&'))])), true
	}
	return action, needsMore && action == "" && !isLast
}

// actionInObject looks only at the members of the outermost object.
func actionInObject(body []byte) (action string, isCut bool) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	_, _ = decoder.Token() // the brace
	for {
		token, err := decoder.Token()
		field, isField := token.(string)
		var value json.RawMessage
		if isField {
			err = decoder.Decode(&value)
		}
		if !isField || err != nil {
			return "", errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
		}
		if namesAction(field) {
			return actionOf(field, envelope{field: value}.text(field)), false
		}
	}
}

func actionInParts(body []byte, boundary string) string {
	parts := multipart.NewReader(bytes.NewReader(body), boundary)
	for {
		part, err := parts.NextRawPart()
		if err != nil {
			return ""
		}
		if !namesAction(part.FormName()) || part.FileName() != "" {
			continue
		}
		value, err := io.ReadAll(part)
		if err != nil { // it goes on
			return ""
		}
		return actionOf(part.FormName(), string(value))
	}
}
