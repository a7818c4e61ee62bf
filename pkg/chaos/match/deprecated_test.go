package match

import (
	"errors"
	"slices"
	"testing"
)

func TestDeprecated_Program(t *testing.T) {
	const text = "Term > 3 && len(Entries) > 0 && Term < 9"
	p, err := Compile(text)
	if err != nil {
		t.Fatal(err)
	}
	if p.String() != text || !slices.Equal(p.Fields(), []string{"Term", "Entries"}) {
		t.Errorf("String %q, Fields %q", p, p.Fields())
	}
	_, err = Compile("Term > > 3")
	if e, ok := errors.AsType[*Error](err); !ok || e.Column != 8 {
		t.Errorf("error %#v, want an *Error at character 8", err)
	}
}
