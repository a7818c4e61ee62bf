package campaignfolder

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

// Summary is what the runs of a hunt show together.
type Summary struct {
	Verdict check.Verdict `json:"verdict"`
	Reason  string        `json:"reason,omitempty"`  // why the verdict is unknown
	Doubts  []string      `json:"doubts,omitempty"`  // Reason, and all other such reasons
	Notes   []string      `json:"notes,omitempty"`   // they do not change the verdict
	Missing []int         `json:"missing,omitempty"` // the shards of which a merged folder has no run

	Runs      int     `json:"runs"`
	Passed    int     `json:"passed"`
	Failed    int     `json:"failed"` // with the known failures
	Unknown   int     `json:"unknown"`
	Uncounted int     `json:"uncounted,omitempty"` // further runs, whose programs are not known
	OK        int     `json:"ok"`                  // acknowledged operations
	Steps     int     `json:"steps"`               // that the runs have tried
	Skipped   int     `json:"skipped"`             // of these
	Seconds   float64 `json:"seconds"`             // of search; in a merged folder, of the longest shard

	Failures     []Group `json:"failures,omitempty"`          // in the order in which they were found
	InDoubt      []Group `json:"in_doubt,omitempty"`          // failures that have an excuse, and have recurred
	Instrumented []Group `json:"only_instrumented,omitempty"` // failures that showed only under the instruments
	Known        []Group `json:"known,omitempty"`
	Unknowns     []Group `json:"unknown_reasons,omitempty"` // the most frequent first

	Warnings []WarningGroup `json:"warnings,omitempty"` // in the order in which they were seen

	Checklist *Checklist `json:"checklist,omitempty"`

	Properties []Tally `json:"properties,omitempty"` // the broken ones first

	Faults   []Count  `json:"faults,omitempty"`          // every kind that plans can have, the most frequent first
	Idle     []string `json:"idle_faults,omitempty"`     // the kinds that have begun, and never had an effect
	Unjudged []Count  `json:"unjudged_faults,omitempty"` // the kinds of which every run is unknown
	Points   []Count  `json:"-"`                         // every point that was seen, the most often hit first
	Growth   []Total  `json:"-"`                         // after each run that reached something new

	Requests map[request.Aim]Attempts `json:"-"`

	Coverage Coverage `json:"-"`
	Watched  int      `json:"-"`                  // the runs that Coverage comes from
	Untraced string   `json:"untraced,omitempty"` // why a run could not watch functions

	Unrepeated []string `json:"-"` // a sentence for each doubt that the hunt has not resolved

	Unlisted []known.Sighting `json:"-"` // what Manifest.Accepted would need for a pass
}

// Group is the runs that failed, or were unknown, for one cause.
type Group struct {
	Cause   string             `json:"cause"`
	Summary string             `json:"summary"`           // of one of them
	Also    []string           `json:"also,omitempty"`    // the other causes that the first has, except known ones
	Unknown string             `json:"unknown,omitempty"` // of unknown runs: see runfolder.KindOfUnknown
	Excuse  string             `json:"excuse,omitempty"`  // of a doubt
	Runs    int                `json:"runs"`
	First   int                `json:"first"` // the number of the first
	At      float64            `json:"at"`    // of the first
	Control *runfolder.Control `json:"control,omitempty"`
	Failure *Failure           `json:"-"` // nil: no example was kept
}

// Count says how often a kind of fault had an effect, or a point was hit, and in how many runs.
type Count struct {
	Name  string `json:"name"`
	Times int    `json:"times"`
	Runs  int    `json:"runs"`
}

// Total counts what all runs until At have reached.
type Total struct {
	At                    float64
	States, Lines, Points int
}

// Summary reads the folder and judges the hunt. It fails if a run has a failure that is not known. Otherwise it passes unless there is a
// doubt: doubts.go has them.
func (f *Folder) Summary() (Summary, error) {
	all, failures, err := f.results()
	if err != nil {
		return Summary{}, err
	}
	m := f.Manifest
	all = distinct(all)
	runs := slices.DeleteFunc(slices.Clone(all), func(r Run) bool { return !m.counts(r) })
	s := Summary{Verdict: check.Pass, Missing: m.missing(), Uncounted: len(all) - len(runs), Unjudged: unjudged(runs), Idle: idle(runs)}
	failures = s.groupDoubts(runs, failures)
	failures = s.setAside(runs, failures)
	s.count(runs, m.Faults)
	for _, f := range failures {
		if f.Item != "" { // the run that has confirmed it has no record
			s.Seconds = max(s.Seconds, f.At)
		}
	}
	s.cover(all)
	s.group(runs, failures)
	s.Properties, s.Requests = tallies(all, runs), attempts(all, runs, failures)
	searches := m.searches(runs)
	s.Notes = s.notes(m, searches)
	s.Checklist, err = f.Checklist()
	if err != nil {
		return Summary{}, err
	}
	s.completeList(m)
	s.Checklist.addTo(s.Requests)
	s.Warnings = s.Checklist.withoutAttributed(f.groupWarnings(runs))
	s.compareWithAccepted(m, runs)
	if m.Scope != "" {
		s.Notes = append(s.Notes, m.Scope)
	}
	if len(s.Failures) > 0 {
		s.Verdict = check.Fail
	} else if s.Doubts = s.doubts(m, searches); len(s.Doubts) > 0 {
		s.Verdict, s.Reason = check.Unknown, s.Doubts[0]
	}
	return s, nil
}

// SaveSummary writes SummaryFile, and adds to the memory of a list what only a summary shows.
func (f *Folder) SaveSummary(s Summary) error {
	return errors.Join(writeJSON(f.path(SummaryFile), s), f.noteUnblamed(s))
}

func (m Manifest) missing() (shards []int) {
	for shard := 1; m.Shard == 0 && shard <= m.Shards; shard++ {
		if _, found := slices.BinarySearch(m.Merged, shard); !found {
			shards = append(shards, shard)
		}
	}
	return shards
}

func (s *Summary) count(runs []Run, kinds []string) {
	faults, points := counts{}, counts{}
	for _, kind := range kinds {
		faults.add(kind, 0)
	}
	var total Total
	counted := map[int]bool{}
	for _, r := range runs {
		s.Seconds = max(s.Seconds, r.At)
		if n := r.New; len(n.States)+len(n.Lines)+len(n.Points) > 0 {
			total = Total{r.At, total.States + len(n.States), total.Lines + len(n.Lines), total.Points + len(n.Points)}
			s.Growth = append(s.Growth, total)
		}
		for _, point := range r.New.Points {
			points.add(point, 0)
		}
		if counted[r.Number] { // it failed with another cause too
			continue
		}
		counted[r.Number] = true
		s.Runs++
		s.OK, s.Steps, s.Skipped = s.OK+r.OK, s.Steps+r.Steps, s.Skipped+r.Skipped
		switch r.Verdict {
		case check.Pass:
			s.Passed++
		case check.Fail:
			s.Failed++
		default:
			s.Unknown++
		}
		for kind, times := range r.Faults {
			faults.add(kind, times)
		}
		hits := map[string]int{}
		for _, point := range r.Hit {
			hits[point]++
		}
		for point, times := range hits {
			points.add(point, times)
		}
	}
	s.Faults, s.Points = faults.sorted(), points.sorted()
}

type counts map[string]Count

// add counts one run, unless times is 0.
func (c counts) add(name string, times int) {
	c[name] = Count{name, c[name].Times + times, c[name].Runs + min(times, 1)}
}

func (c counts) sorted() []Count {
	return slices.SortedFunc(maps.Values(c), func(a, b Count) int { return cmp.Or(cmp.Compare(b.Times, a.Times), cmp.Compare(a.Name, b.Name)) })
}

var number = regexp.MustCompile(`\d+(\.\d+)?`)

func (s *Summary) group(runs []Run, failures []Failure) {
	failed, known, unknown := groups{}, groups{}, groups{}
	for _, r := range runs {
		switch r.Verdict {
		case check.Pass:
		case check.Fail:
			for _, f := range r.findings(true) {
				known.add(f.Cause, Group{Cause: f.Cause, Summary: f.Summary}, r)
			}
			if !r.Known {
				failed.add(r.cause(), groupOf(r), r)
			}
		default:
			key, g := r.unknownGroup()
			unknown.add(key, g, r)
		}
	}
	for i, f := range failures {
		g, ok := failed[f.Cause]
		isSame := func(o Failure) bool {
			return o.Key != "" && o.Key == f.Key && !o.differs(f) && failed[o.Cause].Failure != nil
		}
		isListed := f.Item != ""                                              // the checklist leads to its scenario
		if j := slices.IndexFunc(failures[:i], isSame); j >= 0 && !isListed { // another shard found it first
			same := failed[failures[j].Cause]
			same.Runs += g.Runs
			failed[same.Cause] = same
			delete(failed, f.Cause)
			continue
		}
		if !ok { // the hunt was killed before it recorded the run
			g = Group{Cause: f.Cause, Runs: 1, First: f.Run, At: f.At}
		}
		g.Summary, g.Failure = headline(f.Story, cmp.Or(f.Summary, g.Summary)), &f
		g.Control = f.Control
		failed[f.Cause] = g
	}
	s.Failures, s.Known, s.Unknowns = failed.sorted(), append(known.sorted(), s.Known...), unknown.sorted()
	slices.SortStableFunc(s.Unknowns, func(a, b Group) int { return cmp.Compare(b.Runs, a.Runs) })
}

// value matches a number or an identifier.
var value = regexp.MustCompile(`[\w-]*\d[\w-]*(\.\d\w*)?`)

// headline joins the story of a failure's smallest run with the summary of its first, if that differs in more than values.
func headline(story, first string) string {
	plain := func(text string) string {
		return value.ReplaceAllString(strings.ToLower(strings.TrimRight(text, ".… ")), "0")
	}
	if story == "" || strings.Contains(plain(story), plain(first)) {
		return cmp.Or(story, first)
	}
	return story + " First seen as: " + first
}

type groups map[string]Group

// groupOf returns the group of a failed run.
func groupOf(r Run) Group {
	g := Group{Cause: r.cause(), Summary: r.Summary}
	for _, f := range r.findings(false) {
		if f.Cause != g.Cause {
			g.Also = append(g.Also, f.Cause)
		}
	}
	return g
}

// add counts a run. "fresh" is its group if it is the first.
func (all groups) add(key string, fresh Group, r Run) {
	g, ok := all[key]
	if !ok {
		g = fresh
		g.First, g.At = r.Number, r.At
	}
	g.Runs++
	all[key] = g
}

func (all groups) sorted() []Group {
	return slices.SortedFunc(maps.Values(all), func(a, b Group) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.First, b.First), cmp.Compare(a.Cause, b.Cause))
	})
}

// Text returns the cause and the summary, without saying anything twice.
func (g Group) Text() string {
	name, _, _ := strings.Cut(withoutExcuse(g.Cause), ": ")
	switch {
	case g.Summary == "":
		return g.Cause
	case name == "" || strings.HasPrefix(g.Summary, name+": "):
		return g.Summary
	}
	return name + ": " + g.Summary
}

// MissingText names the missing shards, as in "no runs of shards 2, 5-7 of 8". It returns "" if none is missing.
func (s *Summary) MissingText(m Manifest) string {
	if len(s.Missing) == 0 {
		return ""
	}
	return fmt.Sprintf("no runs of %s of %d", NameShards(s.Missing), m.Shards)
}

// NameShards returns ascending numbers as "shard 2" or "shards 2, 5-7".
func NameShards(shards []int) string {
	if len(shards) == 1 {
		return "shard " + strconv.Itoa(shards[0])
	}
	var ranges []string
	for i := 0; i < len(shards); i++ {
		text, first := strconv.Itoa(shards[i]), i
		for i+1 < len(shards) && shards[i+1] == shards[i]+1 {
			i++
		}
		if i > first {
			text += "-" + strconv.Itoa(shards[i])
		}
		ranges = append(ranges, text)
	}
	return "shards " + strings.Join(ranges, ", ")
}
