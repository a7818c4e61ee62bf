package testcmd

import (
	"fmt"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// answer is what a request shows about the load.
type answer int

const (
	preamble answer = iota // it asks for no work
	served
	unclear // it may have been served
	refused
	lost // no reply was due, and it may not have arrived
)

// purposes remembers those of recent requests. Its zero value is ready for use.
type purposes map[request.Kind]request.Purpose

func (all *purposes) of(k request.Kind) request.Purpose {
	const most = 1024
	p, known := (*all)[k]
	if known {
		return p
	}
	if *all == nil || len(*all) == most {
		*all = purposes{}
	}
	(*all)[k] = protocols.Purpose(k)
	return (*all)[k]
}

// answerTo classifies a request. "first" says that it is the first of its connection: such a turn may be a handshake.
func answerTo(r request.Record, p request.Purpose, first bool) answer {
	answered := r.Outcome == request.OK || r.Outcome == request.Error
	switch {
	case r.Lone && !answered:
		return lost
	case r.IsTurn() && answered && !first:
		return served
	case r.IsTurn() && (answered || r.Arrived), r.Outcome == request.Unseen: // a turn may need no reply
		return unclear
	case protocols.Meaning(r).IsRefusal(), r.Outcome == request.Error && p.LogsIn:
		return refused
	case r.Outcome == request.Abandoned && r.Replied != 0: // the caller did not read all of it
		return unclear
	case !answered:
		return refused
	case p.Prepares:
		return preamble
	}
	return served
}

// answerOfFailed returns [suite.Request.Answer] for a request that has not succeeded.
func answerOfFailed(r request.Record) string {
	hasStatus := r.Name != request.Connect && r.Outcome == request.Error && r.Status != ""
	if hasStatus {
		return r.Status
	}
	return "no reply"
}

// describe says how a request has ended, as in "`POST /jobs` to api got 503".
func describe(r request.Record) string {
	switch {
	case r.Name == request.Connect:
		return fmt.Sprintf("%s took no connection on port %d", r.To, r.Port)
	case r.Outcome == request.Error:
		return fmt.Sprintf("`%s` to %s got %s", r.Name, r.To, r.Status)
	}
	return fmt.Sprintf("`%s` to %s got no reply", r.Name, r.To)
}
