package cluster

import (
	"cmp"

	"whitewater/pkg/harness/record"
)

// differ reports what a node has met that the instruments could not imitate. Without a time, it is dated now. Any goroutine may call it.
func (s *starter) differ(d record.Difference) {
	if d.From = cmp.Or(d.From, record.Monotonic()); s.opts.OnDifference != nil {
		s.opts.OnDifference(d)
	}
}
