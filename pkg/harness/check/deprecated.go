package check

import (
	"cmp"
	"time"
)

// electionTimeout also reads the deprecated field T.
func (r *Run) electionTimeout() time.Duration { return cmp.Or(r.ElectionTimeout, r.T) }
