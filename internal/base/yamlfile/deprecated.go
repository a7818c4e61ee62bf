package yamlfile

import "time"

// Deprecated: Use [Duration.Or].
func (d Duration) Of(def time.Duration) time.Duration { return d.Or(def) }
