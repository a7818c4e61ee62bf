package fault

import (
	"fmt"
	"strconv"

	"whitewater/pkg/chaos/match"
)

// duplicate adds copies of the request, each with its own delay.
func (e *Effect) duplicate(d *Decision) {
	for _, lag := range d.Lags {
		e.Copies = append(e.Copies, Wait{Fault: d.Fault, Delay: lag})
	}
}

// suffix returns the text to append to random.Key.Purpose for copy i of a duplicated request. Each copy then has a different key, and so
// gets its own random delay.
func suffix(i int) string {
	if i == 0 {
		return ""
	}
	return strconv.Itoa(i + 1)
}

// validateDuplicate allows copies of requests only. The client would find no open call for a second response, and would close its
// connection.
func (f Fault) validateDuplicate() error {
	switch {
	case f.Kind == match.Response:
		return fmt.Errorf("kind %q: a second response to one call would break the caller's codec; duplicate the request, whose second response is discarded", f.Kind)
	case f.Copies < 1 || f.Copies > MaxCopies:
		return fmt.Errorf("copies %d: must be from 1 to %d", f.Copies, MaxCopies)
	}
	return nil
}
