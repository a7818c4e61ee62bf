package stream

// Direction is the direction of bytes on a link.
type Direction int

const (
	Upstream   Direction = iota // from the client to the server
	Downstream                  // from the server to the client
)

// String returns Toxiproxy's name of d: "upstream" or "downstream".
func (d Direction) String() string { return [...]string{"upstream", "downstream"}[d] }

// Opposite returns the other direction.
func (d Direction) Opposite() Direction { return 1 - d }
