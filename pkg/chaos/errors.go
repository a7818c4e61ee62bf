package chaos

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"whitewater/pkg/chaos/event"
)

// Error is an error response of the control API. A Client returns it as the server sent it.
type Error struct {
	Text   string `json:"error"`
	Status int    `json:"status"` // the HTTP status code
}

func (e *Error) Error() string { return e.Text }

// Is reports whether e is target, with or without details after its text.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && e.Status == t.Status && strings.HasPrefix(e.Text, t.Text)
}

// Errors that a Server or a Client returns. Check for them with errors.Is. Errors that also exist in Toxiproxy use its texts.
var (
	// ErrBadBody is returned when a request's body is not JSON or does not have the expected structure.
	ErrBadBody = &Error{"bad request body", http.StatusBadRequest}
	// ErrMissingField is returned when a required field is absent; its name follows.
	ErrMissingField = &Error{"missing required field", http.StatusBadRequest}
	// ErrInvalidStream is returned for a toxic whose stream does not exist.
	ErrInvalidStream = &Error{"stream was invalid, can be either upstream or downstream", http.StatusBadRequest}
	// ErrInvalidToxicType is returned for a toxic whose type does not exist.
	ErrInvalidToxicType = &Error{"invalid toxic type", http.StatusBadRequest}
	// ErrUnauthorized is returned when a request does not have the token that Options.Token requires.
	ErrUnauthorized = &Error{"missing or wrong token: send the header Authorization: Bearer TOKEN", http.StatusUnauthorized}
	// ErrProxyNotFound is returned when no link has this name.
	ErrProxyNotFound = &Error{"proxy not found", http.StatusNotFound}
	// ErrToxicNotFound is returned when the link has no toxic of this name.
	ErrToxicNotFound = &Error{"toxic not found", http.StatusNotFound}
	// ErrFaultNotFound is returned when none of the links in question has a message fault of this name.
	ErrFaultNotFound = &Error{"fault not found", http.StatusNotFound}
	// ErrPartitionNotFound is returned when no partition has this name.
	ErrPartitionNotFound = &Error{"partition not found", http.StatusNotFound}
	// ErrGroupNotFound is returned when no group has this name.
	ErrGroupNotFound = &Error{"group not found", http.StatusNotFound}
	// ErrSourceNotFound is returned when no source has this name.
	ErrSourceNotFound = &Error{"source not found", http.StatusNotFound}
	// ErrWatchNotFound is returned when no watch has this name.
	ErrWatchNotFound = &Error{"watch not found", http.StatusNotFound}
	// ErrTriggerNotFound is returned when no trigger has this name.
	ErrTriggerNotFound = &Error{"trigger not found", http.StatusNotFound}
	// ErrPresetNotFound is returned when the preset does not exist, or no link has it.
	ErrPresetNotFound = &Error{"preset not found", http.StatusNotFound}
	// ErrProxyExists is returned when another link has this name.
	ErrProxyExists = &Error{"proxy already exists", http.StatusConflict}
	// ErrToxicExists is returned when the link has another toxic of this name, in either direction.
	ErrToxicExists = &Error{"toxic already exists", http.StatusConflict}
	// ErrFaultExists is returned when a link has another message fault of this name.
	ErrFaultExists = &Error{"fault already exists", http.StatusConflict}
	// ErrPartitionExists is returned when another partition has this name.
	ErrPartitionExists = &Error{"partition already exists", http.StatusConflict}
	// ErrTriggerExists is returned when another trigger has this name.
	ErrTriggerExists = &Error{"trigger already exists", http.StatusConflict}
	// ErrWatchExists is returned when another watch has this name.
	ErrWatchExists = &Error{"watch already exists", http.StatusConflict}
	// ErrTooManyStreams is returned when Limits.MaxEventStreams are open. Close one.
	ErrTooManyStreams = &Error{event.ErrTooManyStreams.Error(), http.StatusServiceUnavailable}
)

// more returns e with a detail after its text.
func (e *Error) more(format string, args ...any) *Error {
	return &Error{Text: e.Text + fmt.Sprintf(format, args...), Status: e.Status}
}

// invalid returns err as an Error with status 400, unless it is nil or an Error.
func invalid(err error) error {
	if _, ok := errors.AsType[*Error](err); ok || err == nil {
		return err
	}
	return &Error{Text: err.Error(), Status: http.StatusBadRequest}
}

// invalidf returns an Error with status 400.
func invalidf(format string, args ...any) error { return invalid(fmt.Errorf(format, args...)) }

// eventError returns an error of package event as an Error.
func eventError(err error) error {
	switch {
	case errors.Is(err, event.ErrTooManyStreams):
		return &Error{Text: err.Error(), Status: http.StatusServiceUnavailable}
	case errors.Is(err, event.ErrClosed):
		return errServerClosed
	}
	return invalid(err)
}

// statusOf returns the Error in err. Any other error, such as one from the operating system, becomes an Error with status 500.
func statusOf(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	return &Error{Text: err.Error(), Status: http.StatusInternalServerError}
}
