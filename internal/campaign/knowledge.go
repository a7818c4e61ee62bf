package campaign

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/novelty"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

const (
	maxSeen = 20_000 // states, kinds of lines and points together
	// Only a line that a run prints a few times marks an event. These limit how often, and how many such lines plans can wait for.
	maxPrinted, maxLines = 30, 500
)

// Knowledge is what the runs of a folder have reached.
type Knowledge struct {
	seen   map[string]bool
	points []stage.Point
	lines  []string

	completed []string // the services that have done so in the last run

	functions functions
	requests  requests
	plans     int           // that were drawn, and further rounds
	SuiteTime time.Duration // the longest of one pass without faults

	effects  map[string]bool // see repertoire.Known
	declared map[string]bool // the keys of properties
}

func newKnowledge() *Knowledge {
	return &Knowledge{functions: newFunctions(), requests: newRequests(), seen: map[string]bool{}, declared: map[string]bool{}, effects: map[string]bool{}}
}

// reached is what one run has shown.
type reached struct {
	campaignfolder.Reached
	printed   map[string]int // how often, by kind of line
	functions *runfolder.Functions
	services  map[string]runfolder.Service
	requests  request.Summary
	passed    map[runfolder.Point]int
	suiteTime time.Duration // of its last run before the faults
}

// requestsIn reads what faults at requests need. A run has that after each round.
func requestsIn(folder *runfolder.Folder, commands runfolder.Commands) (r reached, err error) {
	var requestsErr, servicesErr error
	r.requests, requestsErr = folder.RequestTotals()
	r.services, servicesErr = folder.Services()
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First && x.Outcome == runfolder.Succeeded {
			r.suiteTime = time.Duration(x.To - x.From)
		}
	}
	return r, errors.Join(requestsErr, servicesErr)
}

func reachedIn(dir string) (r reached, err error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return r, err
	}
	commands, commandsErr := folder.Commands()
	r, requestsErr := requestsIn(folder, commands)
	points, pointsErr := folder.Points()
	for p := range points {
		r.Points = append(r.Points, p.String())
	}
	slices.Sort(r.Points)
	r.passed = points
	r.States, err = folder.States()
	var linesErr, functionsErr error
	r.functions, functionsErr = folder.Functions()
	r.printed, linesErr = novelty.Lines(folder)
	r.Lines = slices.Sorted(maps.Keys(r.printed))
	return r, errors.Join(pointsErr, err, linesErr, functionsErr, requestsErr, commandsErr)
}

// learn adds what a run has reached, and returns the part that is new.
func (k *Knowledge) learn(r reached) campaignfolder.Reached {
	fresh := campaignfolder.Reached{States: k.unseen("state", r.States), Lines: k.unseen("line", r.Lines), Points: k.unseen("point", r.Points)}
	for _, text := range fresh.Points {
		if p, err := runfolder.ParsePoint(text); err == nil { // a record that was edited may have others
			k.points = append(k.points, stage.Point{Point: p})
		}
	}
	for i, p := range k.points {
		if len(r.passed) > 0 {
			k.points[i].Note(r.passed[p.Point])
		}
	}
	k.learnServices(r.services)
	for _, kind := range fresh.Lines {
		if r.printed[kind] <= maxPrinted && len(k.lines) < maxLines {
			k.lines = append(k.lines, phrase.Pattern(kind))
		}
	}
	return fresh
}

func (k *Knowledge) learnServices(all map[string]runfolder.Service) {
	k.completed = nil
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if all[name].Completed {
			k.completed = append(k.completed, name)
		}
		for i, p := range k.points {
			if _, passed := slices.BinarySearch(all[name].Points, p.String()); passed && !slices.Contains(p.Services, name) {
				k.points[i].Services = append(p.Services, name)
			}
		}
	}
}

func (k *Knowledge) noteEffects(run campaignfolder.Run) {
	for _, kind := range run.Begun {
		k.effects[kind] = k.effects[kind] || run.Faults[kind] > 0
	}
}

func (k *Knowledge) unseen(sort string, all []string) (fresh []string) {
	for _, text := range all {
		if key := sort + " " + text; !k.seen[key] && len(k.seen) < maxSeen {
			k.seen[key], fresh = true, append(fresh, text)
		}
	}
	return fresh
}

// recall learns from the record of an earlier run.
func (k *Knowledge) recall(run campaignfolder.Run) {
	k.learn(reached{Reached: run.New})
	k.requests.learn(run.NewAims)
	k.requests.hit(run.Struck)
	if run.Functions != nil {
		k.functions.coverage.Add(run.Functions.New)
	}
	for _, p := range run.Declared {
		k.declared[p.Key] = true
	}
	for _, point := range run.Hit {
		k.tried(point)
	}
}

// Aimed counts the points and the requests at which a plan aims.
func (k *Knowledge) Aimed(p *plan.Plan) {
	k.plans++
	plan.Walk(p.Timeline, func(st *plan.Step) {
		switch f := st.Action.(type) {
		case *fault.Failpoint:
			k.tried(f.Point().String())
		case *fault.Requests:
			k.requests.planned(f)
		case *fault.Request:
			k.requests.outlasted(f.Aim())
		}
	})
}

func (k *Knowledge) tried(point string) {
	k.functions.tried[point]++
	if i := slices.IndexFunc(k.points, func(p stage.Point) bool { return p.String() == point }); i >= 0 {
		k.points[i].Tried++
	}
}

// Timeouts returns the longest time after which each service has given up a request.
func (k *Knowledge) Timeouts() map[string]time.Duration { return k.requests.timeouts }

// Known returns what the next plan may rely on.
func (k *Knowledge) Known() repertoire.Known {
	return repertoire.Known{
		Points: k.points, Lines: k.lines, Completed: k.completed, Effects: k.effects,
		Functions: k.functions.candidates(), SurveyChance: k.functions.surveyChance(),
		Number: k.plans + 1, Aims: k.requests.aims, Timeouts: k.requests.timeouts, SuiteTime: k.SuiteTime,
	}
}

// noteProperties copies into the record of a run what it has shown of the system's own properties.
func (k *Knowledge) noteProperties(run *campaignfolder.Run, all []runfolder.Property) {
	for _, p := range all {
		sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{p.Check, p.Kind, p.ID, p.Message}))
		key := fmt.Sprintf("%x", sum[:5])
		if !k.declared[key] {
			if len(k.declared) >= maxSeen {
				continue
			}
			cause := trial.SymptomOf(check.Finding{Check: p.Check, Kind: check.KindProperty, Said: p.Message}).Broad
			k.declared[key] = true
			run.Declared = append(run.Declared, campaignfolder.Property{Key: key, Kind: p.Kind, Message: p.Message, Code: p.Code, Cause: cause})
		}
		switch shown := &run.Properties; p.Outcome {
		case runfolder.Held:
			shown.Held = append(shown.Held, key)
		case runfolder.Broken:
			shown.Broken = append(shown.Broken, key)
		case runfolder.Excused:
			shown.Excused = append(shown.Excused, key)
		case runfolder.NeverTrue:
			shown.NeverTrue = append(shown.NeverTrue, key)
		}
	}
}
