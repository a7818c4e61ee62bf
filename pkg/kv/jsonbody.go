package kv

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
)

// readJSON decodes a request's body into v. The body must be one JSON object of at most limit bytes. An empty body does not change v.
// form is an example of the body to show in error messages.
func readJSON(w http.ResponseWriter, r *http.Request, limit int64, form string, v any) error {
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return tooLarge("the body has more than %d bytes", limit)
	}
	if err == nil {
		_, err = parseJSON(data, v)
	}
	if err != nil {
		return badRequest("the body must be %s: %v", form, err)
	}
	return nil
}

// parseJSON decodes one JSON object into v. It rejects unknown fields, and fields that are given twice: encoding/json
// would merge their values. present is false if data is empty.
func parseJSON(data []byte, v any) (present bool, err error) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	err = decoder.Decode(v)
	if errors.Is(err, io.EOF) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return false, errors.New("more data follows the object")
	}
	decoder = json.NewDecoder(bytes.NewReader(data))
	if first, err := decoder.Token(); err != nil || first != json.Delim('{') {
		return false, errors.New("it is not an object")
	}
	return true, checkObject(decoder)
}

// checkObject reads an object whose opening brace has been read, and reports a field that is given twice in it or in an
// object inside. Like encoding/json, it ignores the case of names.
func checkObject(decoder *json.Decoder) error {
	var seen []string
	for decoder.More() {
		token, err := decoder.Token()
		if err != nil {
			return err
		}
		name, _ := token.(string)
		if slices.ContainsFunc(seen, func(other string) bool { return strings.EqualFold(name, other) }) {
			return fmt.Errorf("the field %q is given twice", name)
		}
		seen = append(seen, name)
		if err := checkValue(decoder); err != nil {
			return err
		}
	}
	_, err := decoder.Token() // the closing brace
	return err
}

// checkValue reads one value and checks the objects in it.
func checkValue(decoder *json.Decoder) error {
	token, err := decoder.Token()
	switch {
	case err != nil:
		return err
	case token == json.Delim('{'):
		return checkObject(decoder)
	case token != json.Delim('['):
		return nil
	}
	for decoder.More() {
		if err := checkValue(decoder); err != nil {
			return err
		}
	}
	_, err = decoder.Token() // the closing bracket
	return err
}
