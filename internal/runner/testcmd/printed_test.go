package testcmd

import (
	"slices"
	"testing"
	"time"
)

func TestPrinted_HasEachKindOfLineAndNoStack(t *testing.T) {
	b := newBed(t, time.Minute, "parallel_driver_a", "true", "finally_x", `printf 'dou\033[31mbled\n\033[0m\n----\n'; seq -f 'note-%g is lost' 300
printf 'Traceback (most recent call last):\n  File "/a/b.py", line 3, in f\n    g()\nKeyError: 7\n' >&2; exit 1`)
	b.Begin(t.Context())
	b.Finish(t.Context())
	all := b.recorded().Executions
	if got := all[len(all)-1].Printed; !slices.Equal(got, []string{"doubled", "note-1 is lost", "KeyError: 7"}) {
		t.Errorf("got %q", got)
	}
}
