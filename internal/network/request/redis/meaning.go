package redis

import (
	"regexp"

	"whitewater/internal/network/request"
)

var (
	prepares = regexp.MustCompile(`^(HELLO|AUTH|CLIENT|SELECT|PING|COMMAND|INFO|CLUSTER|MULTI|QUIT)\b`)
	reads    = regexp.MustCompile(`^(([HM]|HM)?GET|HGETALL|HVALS|HKEYS|H?EXISTS|SISMEMBER|LINDEX|ZSCORE|DBSIZE|KEYS|[HSZ]?SCAN|[LXZ]RANGE|[HLX]LEN|[SZ]CARD|SMEMBERS|TTL)( |$)`)
	removes  = regexp.MustCompile(`^((GET|[HX])?DEL|UNLINK|B?[LRSZ]M?POP\w*|[LSZ]REM\w*|[LX]TRIM|XREADGROUP|FLUSH\w+)\b`)
	commits  = regexp.MustCompile(`^EXEC\b`)
)

func (Protocol) Purpose(name string) request.Purpose {
	only := prepares.MatchString(name)
	return request.Purpose{
		Prepares: only, MayWrite: !only && !reads.MatchString(name), Removes: removes.MatchString(name),
		Begins: name == "MULTI", Commits: commits.MatchString(name),
	}
}

func (Protocol) Meaning(status string) request.Meaning {
	switch status {
	case "LOADING", "BUSY", "MASTERDOWN", "CLUSTERDOWN", "TRYAGAIN", "READONLY", "MISCONF", "OOM", "NOREPLICAS", "MOVED", "ASK":
		return request.Unavailable
	case "NOAUTH", "WRONGPASS":
		return request.Denied
	case "BUSYGROUP":
		return request.Exists
	case "NOGROUP", request.Empty:
		return request.Missing
	}
	return request.Answered
}
