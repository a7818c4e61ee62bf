package writelog

import (
	"regexp"
	"strings"

	"whitewater/internal/network/request"
)

// errand is the calls in which a service passes an identifier on to another.
type errand struct {
	from  string
	token request.Token
}

// noteCall takes a request of a service to something that is no database. The acknowledgements of a broker do not count, because a job
// that comes again after one is lost must not be done again.
func (s *inserts) noteCall(r *request.Record, values request.Values) {
	if !strings.HasPrefix(r.Protocol, "http") || r.Outcome == request.OK {
		return
	}
	for _, token := range values.Asked {
		if key := (errand{r.From, token}); s.failedCalls[key] == 0 {
			s.failedCalls[key] = r.Sent
		}
	}
}

var namesAttempts = regexp.MustCompile(`(?i)(^|[^a-z])(tries|retries|logs?|audits?)[^a-z]*$|attempt`)

// mayBePerAttempt reports whether a second row may record a second attempt: the table's name says so, or the service knew of the first
// row, and a call of its own with the same identifier had failed. A service that wrongly does all its work again looks the same.
func (s *inserts) mayBePerAttempt(w *write, first, second *change) bool {
	if namesAttempts.MatchString(first.table.name) {
		return true
	}
	for _, token := range w.unique {
		if failed := s.failedCalls[errand{first.From, token}]; first.isKnown && failed != 0 && failed <= second.Sent {
			return true
		}
	}
	return false
}
