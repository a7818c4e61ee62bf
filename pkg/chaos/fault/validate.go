package fault

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/chaos/match"
)

// Bounds of a Fault's fields.
const (
	MaxCopies     = 100
	maxDelayMS    = 24 * 60 * 60 * 1000
	maxWindow     = 1024
	maxValueBytes = 64 << 10
	maxFieldBytes = 255
)

// Validate reports the first field of f whose value is not allowed. Fields with their zero value stand for their default.
func (f Fault) Validate() error {
	f = f.WithDefaults()
	switch {
	case f.Type == "":
		return errors.New("missing required field: type")
	case !slices.Contains(Types(), f.Type):
		return fmt.Errorf("type %q: must be one of %s", f.Type, strings.Join(Types(), ", "))
	case !(*f.Probability >= 0 && *f.Probability <= 1):
		return fmt.Errorf("probability %v: must be from 0 to 1", *f.Probability)
	case f.Nth > 0 && f.Count > 0:
		return errors.New("nth, count: nth selects a single message already; leave count out")
	}
	if _, err := match.NewFilter(f.Kind, f.Method, f.Match); err != nil {
		return err
	}
	if err := f.validateForeign(); err != nil {
		return err
	}
	switch f.Type {
	case Delay:
		if f.DelayMS == 0 && f.JitterMS == 0 {
			return errors.New("missing required field: delay_ms or jitter_ms")
		}
	case Duplicate:
		return f.validateDuplicate()
	case Reorder:
		return f.validateReorder()
	case Corrupt:
		return f.validateCorrupt()
	}
	return nil
}

// validateForeign rejects fields that f's type does not use, and delays out of range.
func (f Fault) validateForeign() error {
	for _, field := range []struct {
		name  string
		given bool
		types []string
	}{
		{"delay_ms", f.DelayMS != 0, []string{Delay, Duplicate}},
		{"jitter_ms", f.JitterMS != 0, []string{Delay, Duplicate}},
		{"distribution", f.Distribution != "", []string{Delay, Duplicate}},
		{"copies", f.Copies != 0, []string{Duplicate}},
		{"window", f.Window != 0, []string{Reorder}},
		{"window_ms", f.WindowMS != 0, []string{Reorder}},
		{"field", f.Field != "", []string{Corrupt}},
		{"value", f.Value != nil, []string{Corrupt}},
	} {
		if field.given && !slices.Contains(field.types, f.Type) {
			return fmt.Errorf("%s: only with type %s", field.name, strings.Join(field.types, " or "))
		}
	}
	switch {
	case !(f.DelayMS >= 0 && f.DelayMS <= maxDelayMS), !(f.JitterMS >= 0 && f.JitterMS <= maxDelayMS):
		return fmt.Errorf("delay_ms %v, jitter_ms %v: each must be from 0 to %d", f.DelayMS, f.JitterMS, maxDelayMS)
	case f.Distribution != "" && !slices.Contains(Distributions(), f.Distribution):
		return fmt.Errorf("distribution %q: must be one of %s", f.Distribution, strings.Join(Distributions(), ", "))
	}
	return nil
}

func (f Fault) validateReorder() error {
	switch {
	case f.Window < 2 || f.Window > maxWindow:
		return fmt.Errorf("window %d: must be from 2 to %d messages", f.Window, maxWindow)
	case !(f.WindowMS > 0 && f.WindowMS <= maxDelayMS):
		return fmt.Errorf("window_ms %v: must be above 0 and at most %d", f.WindowMS, maxDelayMS)
	}
	return nil
}
