package stage

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/base/methodname"
)

// ExplainMisses adds to a [Late] which active faults select a method that no message has had. It returns other errors unchanged.
func ExplainMisses(ctx context.Context, s *Stage, err error) error {
	late, isLate := errors.AsType[*Late](err)
	if !isLate {
		return err
	}
	faults := slices.DeleteFunc(s.Ledger.Open(), func(e *Entry) bool { return e.method() == "" })
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastCountTime) // the step's own time is over
	defer cancel()
	counts, countErr := s.hits(ctx, faults)
	if countErr == nil {
		late.addMisses(faults, counts.Methods)
	}
	return err
}

func (e *Late) addMisses(faults []*Entry, seen []string) {
	for _, f := range faults {
		miss := methodname.Check(f.method(), seen)
		if miss == nil {
			continue
		}
		e.Text += fmt.Sprintf("; the fault %s matched nothing, because %s", f.Name, miss)
		if miss.Correction() != "" {
			e.MustHappen = MayHappen // the scenario is wrong, so the system is not to blame
		}
	}
}

// method returns the method that the fault selects; "" if it selects none.
func (e *Entry) method() string {
	if f, ok := e.Action.(OfMethod); ok {
		return f.SelectedMethod()
	}
	return ""
}
