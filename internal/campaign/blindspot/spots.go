package blindspot

import "slices"

// Kind is a reason why something is not covered. Folders store these names.
type Kind string

// The kinds.
const (
	Encrypted    Kind = "tls"
	Unknown      Kind = "unknown-protocol"
	WebSocket    Kind = "websocket"
	Subscribed   Kind = "subscription"
	Uncalled     Kind = "no-request"
	Rare         Kind = "rare"
	SharedFaults Kind = "shared-faults"
	ChangingCall Kind = "changing-call"
	Parallel     Kind = "parallel-tests"
	BesideLoad   Kind = "other-load"
	Skipped      Kind = "skipped-tests"
	Failing      Kind = "failing-tests"
	UnreadReport Kind = "unread-report"
	NoReport     Kind = "no-report"
	NoSuchFault  Kind = "no-such-fault"
	NoPower      Kind = "no-power-loss"
)

// Spot is the things that are not covered for one reason.
type Spot struct {
	Kind         Kind
	What, Remedy string
	Names        []string
}

func wordings() []Spot {
	return []Spot{
		{Kind: Encrypted, What: "requests under TLS", Remedy: "Their writes cannot be told apart, so turn TLS off on these links"},
		{Kind: Unknown, What: "requests in an unknown protocol", Remedy: "Their writes cannot be told apart, so turn any compression off, or add a hunt"},
		{Kind: WebSocket, What: "messages on WebSockets", Remedy: "They are not read, so let a test make each write over HTTP too"},
		{Kind: Subscribed, What: "subscriptions in Redis", Remedy: "Nothing after a SUBSCRIBE is read, so keep writes on other connections, as most clients do"},
		{Kind: Uncalled, What: "services to which no request was seen", Remedy: "Let a test use them, over TCP and by their names, not through a Unix socket or localhost"},
		{Kind: Rare, What: "effects that were too rare", Remedy: "Let each run of the tests cause them"},
		{Kind: ChangingCall, What: "calls that differ from run to run", Remedy: "Make them in each run, and use a number or a UUID for a random part of a path"},
		{Kind: Parallel, What: "which of several parallel calls makes these requests", Remedy: "Their ticks are samples. If whole tests run in parallel, run one at a time, or let --one-test run each alone"},
		{Kind: BesideLoad, What: "single calls beside other load", Remedy: "These ticks are samples, so begin a new list with the suite alone"},
		{Kind: SharedFaults, What: "templates at the faults that an earlier one has too", Remedy: "To try those with their checks, name one of their folders with --tests"},
		{Kind: Skipped, What: "skipped tests", Remedy: "Give them what they need to run"},
		{Kind: Failing, What: "tests that also fail without faults", Remedy: "They judge nothing until they pass"},
		{Kind: UnreadReport, What: "reports that cannot be read", Remedy: "Let the suite write well-formed JUnit XML"},
		{Kind: NoReport, What: "results of single tests", Remedy: "Let it write JUnit XML into $WHITEWATER_WORK, or use `go test -json`"},
		{Kind: NoSuchFault, What: "kinds in --faults that this list does not have", Remedy: "Try them in a hunt"},
		{Kind: NoPower, What: "power loss", Remedy: "Remove that cause, or add --faults=-power"},
	}
}

// Set has the names of what is not covered, by the reason.
type Set map[Kind][]string

// Add adds the names that are new, and keeps all sorted.
func (s Set) Add(kind Kind, names ...string) {
	for _, name := range names {
		if at, has := slices.BinarySearch(s[kind], name); !has {
			s[kind] = slices.Insert(s[kind], at, name)
		}
	}
}

// Union returns a new set with all that any of some sets has.
func Union(sets ...Set) Set {
	union := Set{}
	for _, s := range sets {
		for kind, names := range s {
			union.Add(kind, names...)
		}
	}
	return union
}

// Spots returns one for each reason, in a fixed order.
func (s Set) Spots() (all []Spot) {
	for _, spot := range wordings() {
		spot.Names = s[spot.Kind]
		if len(spot.Names) > 0 {
			all = append(all, spot)
		}
	}
	return all
}
