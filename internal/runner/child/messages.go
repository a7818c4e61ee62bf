package child

import (
	"encoding/json"
	"sync"
)

// opening is the first message to the child.
type opening[Request any] struct {
	Site    site
	Request Request
}

// later is any other message to the child.
type later[Answer any] struct {
	Interrupt bool
	Answer    Answer
}

// sender writes values as lines of JSON. Several goroutines may use it.
type sender struct {
	mu sync.Mutex
	to *json.Encoder
}

func (s *sender) send(value any) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.to.Encode(value)
}
