package ctl

import (
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"
)

// A request whose connection was reset may have taken effect, so it is not repeated.
func TestRetryWhileRefused_RepeatsWithTheSameInput(t *testing.T) {
	s := &session{in: strings.NewReader("7")}
	results := []error{syscall.ECONNREFUSED, syscall.ECONNREFUSED, syscall.ECONNRESET, nil}
	tries := 0
	err := retryWhileRefused(t.Context(), time.Hour, func() error {
		must(t, s.read("-", new(int)))
		tries++
		return results[tries-1]
	})
	if !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("got %v after %d tries, want the reset of the third", err, tries)
	}
}
