package request

// Purpose is what the name of a request tells. The zero value is a request that changes nothing.
type Purpose struct {
	Prepares bool // clients send it around their work, as a login or a ping
	LogsIn   bool // after an error, the connection serves nothing
	MayWrite bool // it is not known to change nothing
	Removes  bool // it takes data away
	Begins   bool // a transaction
	Commits  bool
	Aborts   bool // a transaction
	Greets   bool // a new connection begins with it, and it is no part of a later request
	ByServer bool // the callee sends it unasked, so only the actions at a reply can hit it
	OneWay   bool // it needs no reply, so only the actions before a reply can hit it
	// NamesNoData says that it reads no table or key, like the SELECT 1 with which a pool tests a connection.
	NamesNoData bool
	// HasHeartbeat says that the protocol itself ends a wait on a dead connection, though only after minutes.
	HasHeartbeat bool
	// StandsFor names another request that does the same work, and in whose place a new connection sends this one.
	StandsFor string
}

// Meaning is what the status of a reply says. The zero value is any other answer of a working server.
type Meaning int

// The meanings.
const (
	Answered    Meaning = iota
	Unavailable         // the server cannot work now
	Denied              // a working server turns one caller away
	Exists              // the thing is there already
	Missing             // the thing is not there
	NoContent           // the work is done, and the reply has no value
)

// IsRefusal reports whether the server has not done the work, for a reason that is not in the request.
func (m Meaning) IsRefusal() bool { return m == Unavailable || m == Denied }
