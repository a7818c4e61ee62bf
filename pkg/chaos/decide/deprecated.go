package decide

import (
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
)

// Deprecated: Use the names in packages random and stream.
type (
	Direction = stream.Direction
	Key       = random.Key
)

// Deprecated: Use the names in packages random and stream.
const (
	Upstream   = stream.Upstream
	Downstream = stream.Downstream
	Hash       = random.Hash
)

// Deprecated: Use [random.Draw].
func Draw(seed uint64, k Key) float64 { return random.Draw(seed, k) }
