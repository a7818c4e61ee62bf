package httpname

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// envelope has the members of an object of JSON that may be a call of GraphQL or JSON-RPC.
type envelope map[string]json.RawMessage

// operationsIn returns the operations in the beginning of a body. "isCut" says that the rest of the body could change them.
func operationsIn(body []byte) (all []string, isCut bool) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	token, err := decoder.Token()
	isBatch := token == json.Delim('[')
	if isBatch {
		token, err = decoder.Token()
	}
	for token == json.Delim('{') {
		members := envelope{}
		err = members.read(decoder)
		operation := members.operation()
		if errors.Is(err, errOtherForm) || (err == nil && operation == "") {
			return nil, false
		}
		if operation != "" {
			all = append(all, operation)
		}
		if err != nil || !isBatch {
			break
		}
		token, err = decoder.Token()
	}
	return all, errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
}

var errOtherForm = errors.New("the object is no call of GraphQL or JSON-RPC")

// read reads the rest of an object, unless a member shows that it has another form.
func (e envelope) read(decoder *json.Decoder) error {
	for {
		token, err := decoder.Token()
		key, isKey := token.(string)
		if !isKey {
			return err
		}
		switch key {
		case "query", "operationName", "variables", "extensions", "documentId", "doc_id", "jsonrpc", "method", "params", "id":
		default:
			if e["jsonrpc"] == nil {
				return errOtherForm
			}
		}
		var value json.RawMessage
		if err := decoder.Decode(&value); err != nil {
			return err
		}
		e[key] = value
	}
}

// text returns "" unless a member is a string.
func (e envelope) text(key string) (text string) {
	_ = json.Unmarshal(e[key], &text)
	return text
}

// operation returns "" for an object of another form.
func (e envelope) operation() string {
	isFirstVersion := e["params"] != nil && e["id"] != nil // JSON-RPC 1.0 does not name itself
	if method := e.text("method"); method != "" && (e["jsonrpc"] != nil || isFirstVersion) {
		return identifier(method)
	}
	return operationOfGraphQL(e.text, e["extensions"])
}

// operationInQuery returns the operation of GraphQL in the target of a GET, or "".
func operationInQuery(target string) string {
	_, query, _ := strings.Cut(target, "?")
	if query == "" {
		return ""
	}
	parameters, _ := url.ParseQuery(query) // it returns those that are well-formed
	return operationOfGraphQL(parameters.Get, []byte(parameters.Get("extensions")))
}

var digest = regexp.MustCompile(`^[0-9a-f]{64}$`)

// operationOfGraphQL names a persisted query without a name as Redis names a script: by the beginning of its digest.
func operationOfGraphQL(parameter func(string) string, extensions []byte) string {
	name := parameter("operationName")
	if document := parameter("query"); document != "" {
		return operationInDocument(document, name)
	}
	var known struct{ PersistedQuery struct{ Sha256Hash string } }
	_ = json.Unmarshal(extensions, &known) // most requests have none
	hash := known.PersistedQuery.Sha256Hash
	if id, isHash := strings.CutPrefix(parameter("documentId"), "sha256:"); isHash {
		hash = id
	}
	switch {
	case name != "" && cmp.Or(hash, parameter("documentId"), parameter("doc_id"), parameter("id")) != "":
		return "persisted " + identifier(name)
	case digest.MatchString(hash):
		return "persisted " + hash[:6]
	}
	return ""
}

var (
	identifierForm = regexp.MustCompile(`^[A-Za-z_$][\w./-]{0,63}$`)
	generated      = regexp.MustCompile(`\d{4}|(\d+[A-Za-z]+){2}\d|[_./-]\d{2,}$`)
)

// identifier returns the name of an operation, a field or a method, or request.Value if a program seems to have made it from a value.
func identifier(text string) string {
	if !identifierForm.MatchString(text) || generated.MatchString(text) {
		return request.Value
	}
	return text
}

func mayWrite(operation string) bool { return !request.IsReadingOperation(operation) }

// nameOfBatch keeps the number of names small, although clients put together whatever is due: order and repeats do not count, nor do
// reads beside a write.
func nameOfBatch(all []string) string {
	const most = 3
	if slices.ContainsFunc(all, mayWrite) {
		all = slices.DeleteFunc(all, request.IsReadingOperation)
	}
	slices.Sort(all)
	all = slices.Compact(all)
	return strings.Join(all[:min(len(all), most)], " + ")
}
