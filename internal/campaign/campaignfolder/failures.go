package campaignfolder

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

const maxSlug = 40

// FailureDir returns the folder of the failure with a cause, which may be any text. It does not create it.
func (f *Folder) FailureDir(cause string) string { return f.path(FailurePath(cause)) }

// FailurePath is FailureDir relative to the hunt's folder. No shell or URL needs it quoted.
func FailurePath(cause string) string {
	words := strings.FieldsFunc(strings.ToLower(cause), func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') })
	slug := strings.Join(words, "-")
	slug = strings.TrimRight(slug[:min(len(slug), maxSlug)], "-")
	sum := sha256.Sum256([]byte(string([]rune(cause)))) // as JSON stores it: each invalid byte becomes U+FFFD
	return fmt.Sprintf("%s/%s-%x", failuresDir, cmp.Or(slug, "failure"), sum[:4])
}

// SaveFailure writes or replaces the record in the failure's folder, atomically.
func (f *Folder) SaveFailure(failure Failure) error {
	f.writing.Lock()
	defer f.writing.Unlock()
	dir := f.FailureDir(failure.Cause)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return writeJSON(filepath.Join(dir, failureFile), failure)
}

// Failures returns the saved failures in the order in which they were found.
func (f *Folder) Failures() ([]Failure, error) {
	entries, err := os.ReadDir(f.path(failuresDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var all []Failure
	for _, e := range entries {
		var failure Failure
		dir := filepath.Join(f.Dir, failuresDir, e.Name())
		switch err := readJSON(filepath.Join(dir, failureFile), &failure); {
		case errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR): // not saved yet, or a file of the user
		case err != nil:
			return nil, err
		case dir == f.FailureDir(failure.Cause): // not a copy that the user has made
			if strings.HasPrefix(failure.Cause, failure.Former+", after ") { // older folders have one key for both
				failure.WithoutFault, failure.Former = failure.Former, ""
			}
			all = append(all, failure)
		}
	}
	slices.SortStableFunc(all, func(a, b Failure) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Run, b.Run)) })
	return all, nil
}

// Best returns the smallest example, or the one that was found if the shrinking has not ended.
func (f Failure) Best() Example {
	if f.Smallest != nil {
		return *f.Smallest
	}
	return f.Found
}

// smallerThan reports whether f has the smaller example. With equally many faults, one that was shrunk is smaller than one that was not.
func (f Failure) smallerThan(other Failure) bool {
	a, b := f.Best(), other.Best()
	if a.Faults == b.Faults && (f.Smallest == nil) != (other.Smallest == nil) {
		return f.Smallest != nil
	}
	return cmp.Or(cmp.Compare(a.Faults, b.Faults), cmp.Compare(a.Clients, b.Clients), cmp.Compare(a.Seconds, b.Seconds), cmp.Compare(b.Failed, a.Failed)) < 0
}
