package testcmd

import (
	"fmt"
	"regexp"

	"whitewater/internal/network/request"
)

// answer is what a request shows about the load.
type answer int

const (
	preamble answer = iota // it asks for no work
	served
	unclear // it may have been served
	refused
)

var (
	// unavailable matches the errors with which a server says that it cannot work now, or not for this caller. Any other is an answer.
	unavailable = regexp.MustCompile(`^(5\d\d|40[178]|429` + // HTTP
		`|grpc (1|4|8|12|13|14|16)` +
		`|(08|28|53|57|58|XX)...|25006|25P02` + // PostgreSQL
		`|1040|1045|1047|1053|1290|1836|1927` + // MySQL
		`|LOADING|BUSY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN|READONLY|MISCONF|OOM|NOREPLICAS|NOAUTH|WRONGPASS|MOVED|ASK)$`)
	// exists matches the errors for something that is there already.
	exists = regexp.MustCompile(`^(409|412|grpc 6|23505|42P0[47]|1007|1050|1062|BUSYGROUP)$`)
	// missing matches the answers for something that is not there.
	missing = regexp.MustCompile(`^(404|410|grpc 5|42P01|1146|NOGROUP|` + request.Empty + `)$`)
	// denied matches the errors with which a working server turns one caller away.
	denied = regexp.MustCompile(`^(401|429|grpc (8|16)|28...|1045|NOAUTH|WRONGPASS)$`)
	// reads matches the names of requests that change nothing.
	reads = regexp.MustCompile(`^(([HM]|HM)?GET|HEAD|OPTIONS|SELECT|SHOW|HGETALL|HVALS|HKEYS|[SH]?EXISTS|SISMEMBER|LINDEX|ZSCORE|DBSIZE|KEYS|[HSZ]?SCAN|[LXZ]RANGE|[HLX]LEN|[SZ]CARD|SMEMBERS|TTL)( [^;]*)?$`)
	// removes matches the names of requests that take data away.
	removes = regexp.MustCompile(`(^|; )(DELETE|TRUNCATE|(GET|[HX])?DEL|UNLINK|B?[LRSZ]M?POP\w*|[LSZ]REM\w*|[LX]TRIM|XREADGROUP|FLUSH\w+)\b`)
	// prepares matches the protocol and the name of what clients send around their work.
	prepares = regexp.MustCompile(`(?i)^(redis (HELLO|AUTH|CLIENT|SELECT|PING|COMMAND|INFO|CLUSTER|MULTI|QUIT)` +
		`|(postgres|mysql) (login|prepare|ping|SET|USE|BEGIN|START|ROLLBACK|DISCARD))\b[^;]*$|^(postgres|mysql) \(empty\)$`)
)

// purpose is what the name of a request tells.
type purpose struct{ prepares, mayWrite, removes bool }

// purposes remembers those of recent requests. Its zero value is ready for use.
type purposes map[request.Kind]purpose

func (all *purposes) of(k request.Kind) purpose {
	const most = 1024
	p, known := (*all)[k]
	if known {
		return p
	}
	if *all == nil || len(*all) == most {
		*all = purposes{}
	}
	(*all)[k] = purposeOf(k)
	return (*all)[k]
}

// MayWrite reports whether a kind of request is not known to change nothing.
func MayWrite(k request.Kind) bool { return purposeOf(k).mayWrite }

func purposeOf(k request.Kind) purpose {
	only := prepares.MatchString(k.Protocol + " " + k.Name)
	return purpose{only, !only && k.Name != request.Connect && !reads.MatchString(k.Name), removes.MatchString(k.Name)}
}

// answerTo classifies a request. "first" says that it is the first of its connection: such a turn may be a handshake.
func answerTo(r request.Record, p purpose, first bool) answer {
	answered := r.Outcome == request.OK || r.Outcome == request.Error
	switch {
	case r.IsTurn() && answered && !first:
		return served
	case r.IsTurn() && (answered || r.Arrived), r.Outcome == request.Unseen: // a turn may need no reply
		return unclear
	case unavailable.MatchString(r.Status), r.Outcome == request.Error && r.Name == "login":
		return refused
	case r.Outcome == request.Abandoned && r.Replied != 0: // the caller did not read all of it
		return unclear
	case !answered:
		return refused
	case p.prepares:
		return preamble
	}
	return served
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
