package record

import (
	"context"
	"encoding/json"
	"net/http"

	"whitewater/pkg/chaos"
)

// Path is the key under which to register a Session in chaos.Options.Handlers.
const Path = "/replay"

// ServeHTTP answers GET with the Report, or with 404 and ErrNoReplay.
func (s *Session) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet {
		w.WriteHeader(http.StatusMethodNotAllowed)
		return
	}
	status, body := http.StatusOK, any(nil)
	report, err := s.Report()
	if body = report; err != nil {
		status, body = http.StatusNotFound, &chaos.Error{Text: err.Error(), Status: http.StatusNotFound}
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	if err := e.Encode(body); err != nil {
		s.log.Debug("replay report: write", "err", err)
	}
}

// Fetch returns the replay report of the proxy that c controls.
func Fetch(ctx context.Context, c *chaos.Client) (Report, error) {
	var r Report
	err := c.Get(ctx, Path, &r)
	return r, err
}
