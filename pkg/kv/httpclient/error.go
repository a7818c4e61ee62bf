package httpclient

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// maxErrorBytes limits how much of an error's text is read.
const maxErrorBytes = 64 << 10

// ErrUnknown is wrapped by errors of requests that may have taken effect, or may still do so. After any other error of
// [Client.Do], the request has no effect.
var ErrUnknown = errors.New("the outcome is unknown, because the connection broke")

// Error is an error response from a node. Outcome says whether the request may still take effect.
type Error struct {
	Status  int
	Code    string `json:"error"` // as in docs/raftnode/client-api.md; "" if the response is not from a raftnode
	Message string `json:"message"`
	Outcome string `json:"outcome"` // "none", or "unknown" if the request may still take effect
}

func (e *Error) Error() string {
	if e.Outcome == "unknown" {
		return e.Message + " (the outcome is unknown: the request may have taken effect)"
	}
	return e.Message
}

// Is reports whether target is ErrUnknown and the request may have taken effect.
func (e *Error) Is(target error) bool { return target == ErrUnknown && e.Outcome == "unknown" }

// accept returns the response if it is a success, and an error otherwise.
func accept(response *http.Response) (*http.Response, error) {
	if response.StatusCode/100 == 2 {
		return response, nil
	}
	writes := response.Request.Method != http.MethodGet
	text, err := io.ReadAll(io.LimitReader(response.Body, maxErrorBytes))
	if err = errors.Join(err, response.Body.Close()); err != nil {
		if writes { // the outcome was in the body
			err = fmt.Errorf("%w: %w", ErrUnknown, err)
		}
		return nil, fmt.Errorf("%s: %w", response.Status, err)
	}
	refused := &Error{Status: response.StatusCode}
	if err := json.Unmarshal(text, refused); err != nil || refused.Code == "" {
		refused.Message = fmt.Sprintf("%s answers %s: %.200s", response.Request.URL.Host, response.Status, strings.TrimSpace(string(text)))
	}
	if writes && refused.Outcome == "" && response.StatusCode/100 != 4 { // such as a gateway's timeout after it has passed the request on
		refused.Outcome = "unknown"
	}
	temporary := response.StatusCode == http.StatusServiceUnavailable || refused.Code == "disk_full" // a leader with space may take over
	if temporary && refused.Outcome == "none" {
		return nil, &repeatable{refused}
	}
	return nil, refused
}
