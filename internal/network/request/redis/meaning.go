package redis

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// commands matches the names that begin with one of some patterns.
func commands(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`^(?:` + strings.Join(patterns, "|") + `)(?: |$)`)
}

var (
	prepares = commands(`HELLO|AUTH|CLIENT|SELECT|PING|ECHO|COMMAND|INFO|CLUSTER|MULTI|DISCARD|(?:UN)?WATCH|QUIT|RESET|READONLY|READWRITE|ASKING`,
		`SCRIPT (?:LOAD|EXISTS)|CONFIG GET`)
	// A script may write, unless Redis forbids that.
	reads = commands(`M?GET|GETRANGE|GETBIT|SUBSTR|STRLEN|LCS|BITCOUNT|BITPOS|PFCOUNT`,
		`EXISTS|TYPE|DUMP|H?P?TTL|H?P?EXPIRETIME|KEYS|RANDOMKEY|DBSIZE|[HSZ]?SCAN|OBJECT|MEMORY (?:USAGE|STATS)`,
		`HM?GET|HGETALL|HVALS|HKEYS|HEXISTS|HSTRLEN|HRANDFIELD|[HLX]LEN|LINDEX|LPOS|LRANGE`,
		`[SZ]CARD|SMEMBERS|SM?ISMEMBER|[SZ]RANDMEMBER|[SZ](?:INTER|INTERCARD|UNION|DIFF)`,
		`ZM?SCORE|Z(?:LEX)?COUNT|Z(?:REV)?(?:RANK|RANGE|RANGEBYSCORE|RANGEBYLEX)`,
		`X(?:REV)?RANGE|XREAD|XPENDING|XINFO|GEO(?:POS|DIST|HASH|SEARCH)|[A-Z]+_RO`,
		`[PS]?(?:UN)?SUBSCRIBE|PUBSUB|MONITOR|TIME|ROLE|LASTSAVE|WAIT|WAITAOF|FUNCTION (?:LIST|DUMP|STATS)`,
		`SENTINEL (?:GET-MASTER-ADDR-BY-NAME|MASTERS?|REPLICAS|SLAVES|SENTINELS)|JSON\.M?GET|FT\.SEARCH`)
	removes = commands(`(?:H?GET|[HX]|JSON\.)?DEL|UNLINK|B?[LRSZ]M?POP\w*|B?LMOVE|SMOVE|[LSZ]REM\w*|[LX]TRIM|XREADGROUP|XACKDEL|XDELEX|FLUSH\w+`)
	commits = commands(`EXEC`)
	greets  = commands(`HELLO|AUTH|CLIENT|SELECT|INFO`)
)

func (Protocol) Purpose(name string) request.Purpose {
	only := prepares.MatchString(name)
	return request.Purpose{
		Prepares: only, MayWrite: !only && !reads.MatchString(name), Removes: removes.MatchString(name),
		Begins: name == "MULTI", Commits: commits.MatchString(name), Aborts: name == "DISCARD", Greets: greets.MatchString(name),
		StandsFor: byDigest(name),
	}
}

// effectIfEmpty returns what a reply without a value proves about a write. For a script or a GETSET, it proves nothing.
func (w words) effectIfEmpty() request.Effect {
	switch w[0] {
	case "EXEC": // a watched key has changed
		return request.UndoesEarlier
	case "LPOP", "RPOP", "BLPOP", "BRPOP", "LMPOP", "BLMPOP", "RPOPLPUSH", "BRPOPLPUSH", "LMOVE", "BLMOVE", "SPOP",
		"ZPOPMIN", "ZPOPMAX", "BZPOPMIN", "BZPOPMAX", "ZMPOP", "BZMPOP", "ZADD", "XREADGROUP", "XCLAIM", "XADD",
		"GETDEL", "GETEX", "SORT", "GEORADIUS", "GEORADIUSBYMEMBER", "JSON.SET":
		return request.ChangesNothing
	case "SET":
		if !slices.ContainsFunc(w.some(3, len(w)), func(option string) bool { return strings.EqualFold(option, "GET") }) {
			return request.ChangesNothing
		}
	}
	return 0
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
