package hunt

import (
	"cmp"
	"errors"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// mostSurveys is how many runs may end before they have shown what the system does.
const mostSurveys = 3

// listing is the state of the checklist with which a hunt of services begins. The hunt's lock guards it.
type listing struct {
	board   *checklist.Board // nil until a run has shown the requests
	rare    []string
	pass    time.Duration // of the suite, when the list was made
	earlier time.Duration // what the calls before this one have taken
	// ofOthers has the names of the faults that belong to other shards.
	ofOthers []string

	isSurveyed bool // such a run is under way
	surveys    int
	isMoot     bool // the system fails without any fault

	starts      map[string]time.Duration // of each service
	hasOneRound bool                     // a checkpoint cannot make all checks
	startTime   time.Duration            // of the system, with the watch of its services

	showsLate   bool // a failure has come to light only in a later round, so suspects would never be told apart within one run
	suspicions  []*suspicion
	findings    []finding
	narrowed    []string // the warnings that have been searched for
	oddSearches int      // see mostOddSearches
	leads       []lead
	untraced    []lead         // of warnings about tests; they matter if a finding has their words
	reopened    map[string]int // by name
}

// newListing returns nil if the hunt has no list.
func newListing(o Options) (*listing, error) {
	if o.Strategy == Fixed || !o.Drawer.HasRounds() {
		return nil, nil
	}
	l := &listing{starts: map[string]time.Duration{}, reopened: map[string]int{}}
	earlier, err := o.Folder.Checklist()
	if earlier != nil {
		l.board = checklist.NewBoard(o.Drawer.System, earlier.Entries)
		l.rare = earlier.Rare
		l.pass = seconds(earlier.Pass)
		l.earlier = seconds(earlier.Seconds)
		l.ofOthers = earlier.OfOthers
	}
	return l, err
}

// isOver reports whether nothing is left to do for the list. l may be nil.
func (l *listing) isOver() bool {
	switch {
	case l == nil, l.isMoot:
		return true
	case l.board == nil:
		return l.surveys >= mostSurveys && !l.isSurveyed
	}
	return l.board.IsDone()
}

// leaveOut settles the untried items of a kind that this system cannot have. l may be nil.
func (l *listing) leaveOut(kind checklist.Kind, why string) {
	if l == nil || l.board == nil {
		return
	}
	for _, e := range l.board.Entries() {
		if e.Kind == kind && e.Standing == checklist.Untried {
			l.board.Settle(checklist.Outcome{Standing: checklist.Unjudged, Text: why + "; --faults=-power leaves it out"}, e.Item)
		}
	}
}

// demand returns what a run can take now. After the time of search, only suspects are tried. The caller holds mu.
func (h *Hunt) demand(number int, hasStarted bool) checklist.Demand {
	l := h.list
	timing := checklist.Timing{Suite: h.knowledge.suiteTime, Starts: l.starts, Timeouts: h.knowledge.requests.timeouts}
	if l.hasOneRound {
		timing.NewSystem = l.startTime
	}
	onlySuspects := !h.hasTimeForRun() || h.hasFirstFailure()
	d := checklist.Demand{Number: number, HasStarted: hasStarted, OnlySuspects: onlySuspects, Timing: timing}
	d.SavesStarts = h.overlapsWaits() && h.starts.costly() > 0
	if !h.hasTimeForRun() {
		d.HasTime = func(i checklist.Item) bool {
			return slices.ContainsFunc(l.suspicions, func(s *suspicion) bool { return h.hasTimeFor(s) && has(s.items, i) })
		}
	}
	return d
}

// goesToEnd reports whether the time for the whole list matters more than that until the first finding.
func (h *Hunt) goesToEnd() bool { return h.o.OnlyList && !h.o.First }

// overlapsWaits reports whether runs that mostly wait should begin early, beside the others.
func (h *Hunt) overlapsWaits() bool { return h.goesToEnd() && h.o.Parallel > 1 }

// hasFirstFailure reports whether a round has failed, and the hunt ends once its fault is found. The caller holds mu.
func (h *Hunt) hasFirstFailure() bool {
	return h.o.First && slices.ContainsFunc(h.list.suspicions, (*suspicion).isFailure)
}

// hasListWork reports whether a new run could do something for the list. The caller holds mu.
func (h *Hunt) hasListWork() bool {
	l := h.list
	switch {
	case l.isOver():
		return false
	case l.board == nil:
		return !l.isSurveyed
	}
	return l.board.Has(h.demand(0, false))
}

// isNarrowing reports whether a round has failed, and there is still time to find the fault that is to blame. The caller holds mu.
func (h *Hunt) isNarrowing() bool {
	return h.list != nil && !h.list.isMoot && slices.ContainsFunc(h.list.suspicions, h.hasTimeFor)
}

// hasTimeFor reports whether the faults of a round may be tried after the time of search.
func (h *Hunt) hasTimeFor(s *suspicion) bool {
	return s.run != nil && time.Since(s.since) < h.o.ShrinkFor
}

// survey reads the requests of a run.
func (h *Hunt) survey(folder *runfolder.Folder) (checklist.Source, error) {
	h.mu.Lock()
	drawer := h.o.Drawer // another run may take the disk faults out
	h.mu.Unlock()
	sys := drawer.System
	services := map[string]string{}
	s := checklist.NewSurvey(func(node string) string {
		if _, known := services[node]; !known {
			services[node] = stage.ServiceOf(sys, node)
		}
		return services[node]
	})
	requestsErr := folder.EachRequest(s.Add)
	s.End()
	reached, reachedErr := requestsIn(folder)
	commands, err := folder.Commands()
	source := checklist.Source{Drawer: drawer, Survey: s, Totals: reached.requests, WithForgotten: h.o.OnlyList}
	for _, name := range slices.Sorted(maps.Keys(reached.services)) {
		if reached.services[name].Completed {
			source.Completed = append(source.Completed, name)
		}
	}
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First {
			source.Since = x.From
		}
		if x.Suite && !x.Kind.IsLast() && x.To != 0 {
			source.Passes++
		}
	}
	return source, errors.Join(requestsErr, reachedErr, err)
}

// makeList lists the faults after the calm beginning of a run. The caller holds mu.
func (h *Hunt) makeList(source checklist.Source) error {
	l := h.list
	items, rare := checklist.List(source)
	l.board = checklist.NewBoard(h.o.Drawer.System, nil)
	for _, i := range items {
		if h.isOwn(i) {
			l.board.Add(i)
		} else {
			l.ofOthers = append(l.ofOthers, i.Name())
		}
	}
	l.rare = rare
	l.pass = h.knowledge.suiteTime
	isEmpty := len(l.board.Entries()) == 0
	h.owesRun = isEmpty && !h.o.OnlyList
	if h.o.Listed != nil && !isEmpty {
		h.o.Listed(Listed{Faults: len(l.board.Entries()), Start: l.startTime, Suite: h.knowledge.suiteTime, Length: h.estimateRest()})
	}
	return h.saveList()
}

// estimateRest returns about how long the list still takes. Systems whose starts are costly gain little by running beside each other.
// The caller holds mu.
func (h *Hunt) estimateRest() time.Duration {
	parallel := h.o.Parallel
	if h.starts.costly() > 0 {
		parallel = 1
	}
	return h.list.board.Estimate(h.demand(0, false).Timing, parallel)
}

// Listed says how large a checklist is.
type Listed struct {
	Faults int
	Start  time.Duration // of the system
	Suite  time.Duration // one pass; 0: there is none
	Length time.Duration // an estimate for the whole list
}

// isOwn reports whether an item belongs to this shard.
func (h *Hunt) isOwn(i checklist.Item) bool {
	m := h.o.Folder.Manifest
	hash := fnv.New32a()
	hash.Write([]byte(i.Name()))
	return int(hash.Sum32()%uint32(m.Shards)) == m.Shard-1
}

// addFollowUps lists the effects that the faults of a run have brought out. Only this shard has seen them. The caller holds mu.
func (h *Hunt) addFollowUps(source checklist.Source, faults []check.Fault) {
	var listed []checklist.Item
	for _, e := range h.list.board.Entries() {
		listed = append(listed, e.Item)
	}
	h.list.board.Add(checklist.FollowUps(source, listed, faults)...)
}

// learnStarts takes the times of the services' starts from a run. The caller holds mu.
func (l *listing) learnStarts(folder *runfolder.Folder, whole time.Duration) {
	record, _ := runfolder.ReadSteady(folder) // without it, the rounds are only longer than planned
	for name, s := range record.Services {
		l.starts[name] = min(cmp.Or(l.starts[name], s.Start), s.Start)
	}
	l.startTime = min(cmp.Or(l.startTime, whole), whole)
}

func (h *Hunt) saveList() error {
	if h.list == nil || h.list.board == nil {
		return nil
	}
	return h.o.Folder.SaveChecklist(huntfolder.Checklist{
		Entries: h.list.certainEntries(), Rare: h.list.rare, Pass: h.list.pass.Seconds(), OfOthers: h.list.ofOthers,
		Seconds: (h.list.earlier + time.Since(h.began)).Seconds(),
	})
}

// hasSurvived reports whether the system has survived any fault of the list. The caller holds mu.
func (l *listing) hasSurvived() bool {
	return l.board != nil && slices.ContainsFunc(l.board.Entries(), func(e checklist.Entry) bool { return e.Standing == checklist.Survived })
}

// showList adds the state of the list to the progress. The caller holds mu.
func (h *Hunt) showList(p *Progress) {
	l := h.list
	if l == nil || l.board == nil {
		return
	}
	p.Listed, p.ListedLeft = l.board.Count()
	p.ListedRest = h.estimateRest()
	for _, s := range l.suspicions {
		p.Suspects = max(p.Suspects, len(s.open(l.board)))
	}
}
