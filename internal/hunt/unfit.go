package hunt

import "errors"

// unfitExample is the name under which a hunt keeps the run whose suite has failed before the faults.
const unfitExample = "suite"

// movedError is an error whose text names the files of a run at their new place.
type movedError struct {
	text  string
	cause error
}

func (e movedError) Error() string { return e.text }
func (e movedError) Unwrap() error { return e.cause }

// keepUnfit keeps the run in a folder, because the error about its suite sends the user to its logs.
func (h *Hunt) keepUnfit(unfit error, dir string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := keepAs(h.o.Folder.UnknownDir(unfitExample), dir); err != nil {
		return errors.Join(unfit, err)
	}
	return movedError{h.asKept(unfit.Error(), dir, unfitExample), unfit}
}
