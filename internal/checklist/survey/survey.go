package survey

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// These bound the memory of a survey.
const (
	mostRoutes      = 10_000
	mostConnections = 10_000
	mostWrites      = 64 // of one transaction
	mostFailures    = 16 // of one node
	mostOfStart     = 2000
)

// link is a caller and a callee, both services.
type link struct{ from, to string }

func (l link) String() string { return l.from + " → " + l.to }

// route is the requests of one name on a link.
type route struct {
	link
	name string
}

func (r route) aim(then request.Action) request.Aim {
	return request.Aim{From: r.from, To: r.to, Name: r.name, Then: then}
}

func routeOf(a request.Aim) route { return route{link{a.From, a.To}, a.Name} }

// usage counts the requests of a route after the start.
type usage struct {
	first, last int64   // when they were sent; those that have failed count too
	lastEmpty   int64   // when the last was sent that has found nothing
	causes      []cause // the first few
	unprompted  int     // requests that have followed no failure
	inStart     bool    // it was also made during the start
	isStandIn   bool    // a new connection sends it in place of another request
	namesNoData bool    // see [request.Purpose]
	prepares    bool    // likewise

	wasJobInEachRun bool // [Survey.isJobInEachRun] held before the occurrences were replaced by those of single tests

	occurrences  []occurrence
	transactions []*transaction // that end with this commit
	variants     map[request.Names]variant
	inside       int // the transactions that have had this write

	served       int
	effects      int // after which the callee may have held something new
	emptyEffects int // those of them whose reply had no value
	lookalikes   int // requests that have changed nothing, although their status is not Empty
	polls        int // requests of no call whose reply had no value
	found        int // reads
	empty        int // reads and writes that have found nothing
	// A write has followed so many reads directly. Those outside of a transaction that found something are counted again.
	foundThenWrote, emptyThenWrote, aloneThenWrote int
}

// isVoid reports whether the route is an effect whose replies have no value, as a rule.
func (u *usage) isVoid() bool {
	return u.emptyEffects >= leastSeen && u.effects-u.emptyEffects < leastSeen
}

func (u *usage) isEffectOfLoad() bool { return u.effects > 0 && !u.inStart && !u.isStandIn }

// mayBeIdle reports whether the route is an effect that cannot be told from the poll of an idle worker.
func (u *usage) mayBeIdle() bool { return u.isVoid() && u.polls > 0 }

// awaitsValue reports whether a fault should pass over the replies that have no value.
func (u *usage) awaitsValue(a request.Aim) bool {
	hasBoth := 0 < u.empty && u.empty < u.served
	return hasBoth && !u.isVoid() && a.Then.AtReply() && !a.Empty
}

// session is the state of one connection.
type session struct {
	hasBegun bool    // its caller has asked for a transaction
	writes   []route // the different ones that are not yet committed, in order

	read      *usage // the last request, if it was a read
	wasEmpty  bool
	wasInside bool
	greeting  route // the last request before the first work
	hasWorked bool
}

// failure is a request that has not been served.
type failure struct {
	route
	marks []request.Mark
	ended int64
}

// cause is a failed request after which its caller has made another.
type cause struct {
	route
	at               int64 // when it made the other
	sharesIdentifier bool
}

// Survey is what the requests of a run show about a system.
type Survey struct {
	serviceOf func(node string) string

	routes    map[route]*usage
	sessions  map[int]*session
	greetings map[link]route       // the last request with which a connection begins
	failures  map[string][]failure // the latest of each node
	ofStart   map[string][]route   // the effects of each service's start, in order

	runs  []Span           // see FollowCalls
	calls map[int64]string // the names of their calls, by the time at which they were sent
	times map[string][]int // how many calls of a name each run has made
	reads map[string]bool  // the names of the calls that change nothing
	words map[int64][]int  // the words of each call: see [request.Record]
	kinds map[int64]traits // likewise; nil until they are needed
}

// NewSurvey returns an empty survey. The function gives the service of a node.
func NewSurvey(serviceOf func(node string) string) *Survey {
	return &Survey{
		serviceOf: serviceOf, routes: map[route]*usage{}, sessions: map[int]*session{}, greetings: map[link]route{},
		failures: map[string][]failure{}, ofStart: map[string][]route{},
	}
}

// Add takes the requests in the order in which they have ended.
func (s *Survey) Add(r request.Record) {
	one := route{link{s.serviceOf(r.From), s.serviceOf(r.To)}, r.Name}
	hasNoRoom := s.routes[one] == nil && len(s.routes) >= mostRoutes
	if r.Phase == request.Checking || r.Name == request.Connect || hasNoRoom {
		return
	}
	u := s.routes[one]
	if u == nil {
		u = &usage{}
		s.routes[one] = u
	}
	isStart := r.Phase == request.Starting
	if isStart {
		u.inStart = true
		u = &usage{}
	}
	u.first = cmp.Or(u.first, r.Sent)
	u.last = r.Sent
	p := protocols.Purpose(r.Kind)
	r.Change = r.ChangeFor(p)
	u.prepares = p.Prepares
	s.noteCall(one, u, r, p)
	if r.Outcome == request.OK {
		u.served++
		s.noteCause(u, r)
		s.follow(one, u, r, p)
	} else if r.Outcome != request.Error || protocols.Meaning(r).IsRefusal() {
		latest := s.failures[r.From]
		s.failures[r.From] = append(latest[max(0, len(latest)+1-mostFailures):], failure{one, r.Marks, r.Ended})
	}
}

// noteCause looks for the failed request to which one may be its caller's answer: the latest that shares an identifier with it, or else the latest.
func (s *Survey) noteCause(u *usage, r request.Record) {
	const soon, most = int64(3 * time.Second), 8
	var found cause
	for _, f := range slices.Backward(s.failures[r.From]) {
		if r.Sent-f.ended > soon || found.sharesIdentifier {
			break
		}
		shares := slices.ContainsFunc(f.marks, func(m request.Mark) bool { return slices.Contains(r.Marks, m) })
		if shares || found.at == 0 {
			found = cause{f.route, r.Sent, shares}
		}
	}
	isSame := func(c cause) bool { return c.route == found.route && c.sharesIdentifier == found.sharesIdentifier }
	if found.at == 0 {
		u.unprompted++
	} else if len(u.causes) < most && !slices.ContainsFunc(u.causes, isSame) {
		u.causes = append(u.causes, found)
	}
}

func (s *Survey) sessionOf(connection int) *session {
	if s.sessions[connection] == nil {
		if len(s.sessions) >= mostConnections {
			clear(s.sessions)
		}
		s.sessions[connection] = &session{}
	}
	return s.sessions[connection]
}

// follow takes a request that has succeeded.
func (s *Survey) follow(one route, u *usage, r request.Record, p request.Purpose) {
	c := s.sessionOf(r.Connection)
	u.isStandIn = p.StandsFor != ""
	s.noteGreeting(c, one, p)
	isEmpty := r.Status == request.Empty
	isWork := !p.Prepares && !p.Commits
	if r.Change == request.Committed {
		s.noteEffect(one, u, r, c.writes)
	}
	if r.Change == request.Unchanged && !isEmpty {
		u.lookalikes++
	}
	if isWork && r.Change != request.Unchanged {
		c.noteWrite(one)
	}
	looksLikeRead := isEmpty || (!p.MayWrite && !p.ByServer) // it may be an effect as well
	if isWork && looksLikeRead {
		c.noteRead(u, r, p)
	}
	switch {
	case p.Commits, p.Aborts:
		*c = session{hasWorked: true}
	case p.Begins, r.Change == request.Committed:
		c.hasBegun = p.Begins
		c.writes = nil
	case strings.HasPrefix(r.Name, "BEGIN; "):
		c.hasBegun = true
	}
}

func (s *Survey) noteGreeting(c *session, one route, p request.Purpose) {
	if p.Aborts {
		return
	}
	isGreeting := p.Prepares && !p.Begins && p.Greets
	if !c.hasWorked && isGreeting {
		c.greeting = one
	} else if !c.hasWorked && c.greeting.name != "" {
		s.greetings[one.link] = c.greeting
	}
	c.hasWorked = c.hasWorked || !p.Prepares
}

func (c *session) noteRead(u *usage, r request.Record, p request.Purpose) {
	c.wasEmpty = r.Status == request.Empty
	c.wasInside = c.hasBegun
	if c.wasEmpty {
		u.empty++
		u.lastEmpty = r.Sent
	} else {
		u.found++
	}
	if c.wasEmpty && r.Call == request.NoCall {
		u.polls++
	}
	u.namesNoData = p.NamesNoData && u.effects == 0
	c.read = u
	if p.MayWrite { // an empty poll decides nothing
		c.read = nil
	}
}

func (c *session) noteWrite(one route) {
	if !slices.Contains(c.writes, one) && len(c.writes) < mostWrites {
		c.writes = append(c.writes, one)
	}
	switch {
	case c.read == nil:
	case c.wasEmpty:
		c.read.emptyThenWrote++
	case c.wasInside:
		c.read.foundThenWrote++
	default:
		c.read.foundThenWrote++
		c.read.aloneThenWrote++
	}
	c.read = nil
}

// noteEffect takes an effect, and the earlier writes that it commits.
func (s *Survey) noteEffect(one route, u *usage, r request.Record, writes []route) {
	isEmpty := r.Status == request.Empty
	if r.Phase == request.Starting {
		if !isEmpty && len(s.ofStart[one.from]) < mostOfStart { // a worker's first poll is not the end of its migration
			s.ofStart[one.from] = append(s.ofStart[one.from], one)
		}
		return
	}
	u.effects++
	if isEmpty {
		u.emptyEffects++
	}
	u.noteVariant(r)
	if len(writes) > 0 && len(r.Writes) > 0 {
		s.noteTransaction(one, slices.Clone(writes))
	}
}

// End says that no request follows.
func (s *Survey) End() {
	clear(s.sessions)
	if !s.IsTangled() { // the order of parallel calls says nothing
		s.noteScrutiny()
	}
}

// CameSince reports whether the request of a fault was made since a moment.
func (s *Survey) CameSince(i listed.Fault, when int64) bool {
	u := s.routes[routeOf(i.Aim)]
	return u != nil && u.last >= when
}

func (s *Survey) sortedRoutes() []route {
	return slices.SortedFunc(maps.Keys(s.routes), func(a, b route) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to), cmp.Compare(a.name, b.name))
	})
}

// links returns those on which any request was made, in order.
func (s *Survey) links() (all []link) {
	for _, one := range s.sortedRoutes() {
		all = append(all, one.link)
	}
	return slices.Compact(all)
}
