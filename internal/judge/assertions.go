package judge

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const (
	mostAssertionBytes = 1 << 30 // of one file
	// A run has at most mostProperties, and then only further ones that are broken, up to twice as many.
	mostProperties = 5000
	// The broken properties after mostBrokenShown share one finding, which has up to mostAlarmKinds.
	mostBrokenShown = 20
)

// claims collects the assertions of a run.
type claims struct {
	folder *runfolder.Folder
	course *runfolder.Course

	all    []*runfolder.Property // in the order in which they were read
	byID   map[[2]string]*runfolder.Property
	broken repeats
	torn   int
	doubts []string
}

// assertions returns the records that refute a property inside a program, the earliest first, or else one finding for all. Without any
// file of an SDK, it returns nothing.
func assertions(folder *runfolder.Folder, course *runfolder.Course) (findings []check.Finding, properties []runfolder.Property) {
	files := assertion.Files(folder.Dir)
	c := claims{folder: folder, course: course, byID: map[[2]string]*runfolder.Property{}}
	if err := optional(runfolder.Each(folder, assertion.SavedFile, func(s assertion.Saved) { c.add(s.Record, s.File, s.When) })); err != nil {
		c.doubts = append(c.doubts, err.Error())
	}
	if len(files)+len(c.all)+len(c.doubts) == 0 {
		return nil, nil
	}
	marks := map[string][]runfolder.Written{}
	for _, w := range course.Written {
		if marks[w.File] = append(marks[w.File], w); w.Bytes == 0 { // it was overwritten
			delete(marks, w.File)
		}
	}
	for _, f := range files {
		if err := c.read(f, marks[f.Path]); err != nil && len(c.doubts) < mostBrokenShown {
			c.doubts = append(c.doubts, fmt.Sprintf("%s cannot be read: %v", f.Path, err))
		}
	}
	for _, one := range c.all {
		properties = append(properties, *one)
	}
	findings = slices.SortedStableFunc(slices.Values(c.broken.all), check.EarliestFirst)
	if len(findings) == 0 || len(c.doubts) > 0 {
		findings = append(findings, c.summary())
	}
	return findings, properties
}

// foldProperties lets the broken assertions after the first mostBrokenShown of each verdict share one finding.
func foldProperties(findings []check.Finding) (folded []check.Finding) {
	count, last := map[check.Verdict]int{}, map[check.Verdict]int{}
	for _, f := range findings {
		if f.Check != plan.FindAssertions || f.Kind != check.KindProperty {
			folded = append(folded, f)
		} else if count[f.Verdict]++; count[f.Verdict] <= mostBrokenShown {
			last[f.Verdict], folded = len(folded), append(folded, f)
		} else if shared := &folded[last[f.Verdict]]; len(shared.More) < mostAlarmKinds {
			shared.More = append(shared.More, f)
		}
	}
	for verdict, i := range last {
		if more := count[verdict] - mostBrokenShown; more > 0 {
			folded[i].Evidence = append(folded[i].Evidence, fmt.Sprintf("and %s %s broken", plural.Count(more, "more property"), plural.Agree(more, "is", "are")))
		}
	}
	return folded
}

// read adds the records of a file. "marks" say when it grew.
func (c *claims) read(f assertion.File, marks []runfolder.Written) error {
	file, err := os.Open(c.folder.Path(f.Path))
	if err != nil {
		return err
	}
	full := false
	damage, err := assertion.Scan(io.LimitReader(file, mostAssertionBytes), func(record assertion.Record) {
		for len(marks) > 0 && marks[0].Bytes < record.End {
			marks = marks[1:]
		}
		var when int64
		if len(marks) > 0 {
			when = marks[0].When
		}
		full = !c.add(record, f, when) || full
	})
	c.torn += damage.Torn
	switch err := cmp.Or(errors.Join(err, file.Close()), damage.Wrong); {
	case err != nil:
		return err
	case full:
		return fmt.Errorf("the run has more than %d properties: give each assertion a fixed message, and put values into its details", mostProperties)
	case f.Info.Size() > mostAssertionBytes:
		return fmt.Errorf("it is larger than %d MiB: report each result of an assertion only once", mostAssertionBytes>>20)
	}
	return nil
}

// add takes a record, and reports whether there was room for its property.
func (c *claims) add(record assertion.Record, file assertion.File, when int64) bool {
	one, standing := c.claimOf(record), standingOf(record)
	if one == nil {
		return false
	}
	if rank(standing) > rank(one.Outcome) {
		one.Outcome = standing
	}
	if standing == runfolder.Broken {
		failure := c.failureOf(record, file)
		failure.Said, failure.When = one.Message, when
		c.broken.add(record.ID, failure)
	}
	return true
}

// claimOf returns the property of a record; nil if there is no room for another.
func (c *claims) claimOf(r assertion.Record) *runfolder.Property {
	id := [2]string{string(r.Kind), r.ID}
	if c.byID[id] == nil && (len(c.all) < mostProperties || r.Breaks() && len(c.all) < 2*mostProperties) {
		p := runfolder.Property{Check: plan.FindAssertions, Kind: string(r.Kind), Message: r.Message, Code: r.Code, Outcome: runfolder.NotReached}
		if r.ID != r.Message {
			p.ID = r.ID
		}
		c.byID[id] = &p
		c.all = append(c.all, c.byID[id])
	}
	return c.byID[id]
}

func standingOf(r assertion.Record) runfolder.Standing {
	switch {
	case r.Breaks():
		return runfolder.Broken
	case r.True || r.Kind == assertion.Unreachable:
		return runfolder.Held
	case r.Hit:
		return runfolder.NeverTrue
	}
	return runfolder.NotReached
}

func rank(s runfolder.Standing) int {
	return slices.Index([]runfolder.Standing{runfolder.NotReached, runfolder.NeverTrue, runfolder.Held, runfolder.Broken}, s)
}

// failureOf describes a record that refutes its property.
func (c *claims) failureOf(record assertion.Record, file assertion.File) check.Finding {
	f := check.Finding{
		Check: plan.FindAssertions, Verdict: check.Fail, Kind: check.KindProperty,
		Place: check.Place{Code: record.Code, File: file.Path, Line: record.Line},
	}
	where := "in " + file.Start
	if slices.ContainsFunc(c.course.Nodes, func(n runfolder.Node) bool { return n.ID == file.Home }) {
		f.Node, f.Nodes, where = file.Home, []string{file.Home}, "on "+file.Home
	} else if len(c.course.Nodes) == 0 { // the cluster has not started
		where = "on " + file.Home
	}
	f.Summary = fmt.Sprintf(`the assertion "%s" was false %s`, record.Message, where)
	if record.Kind == assertion.Unreachable {
		f.Summary = fmt.Sprintf(`the unreachable assertion "%s" was reached %s`, record.Message, where)
	}
	if record.Code != "" {
		f.Summary += ", at " + record.Code
	}
	f.Evidence = []string{fmt.Sprintf("%s:%d", file.Path, record.Line)}
	if record.Line == 0 {
		f.Evidence[0] = file.Path + ", before it was overwritten"
	}
	if record.Details != "" {
		const mostInSummary = 200
		f.Summary += fmt.Sprintf(": %.*s", mostInSummary, record.Details)
		if len([]rune(record.Details)) > mostInSummary {
			f.Summary += "…"
		}
		f.Evidence[0] += ": " + record.Details
	}
	return f
}

// summary returns the finding of a run in which no property is broken.
func (c *claims) summary() check.Finding {
	if len(c.doubts) > 0 {
		return check.Finding{Check: plan.FindAssertions, Verdict: check.Unknown, Summary: c.doubts[0], Evidence: c.doubts}
	}
	count := map[runfolder.Standing]int{}
	for _, one := range c.all {
		count[one.Outcome]++
	}
	f := check.Finding{Check: plan.FindAssertions, Verdict: check.Pass, Summary: fmt.Sprintf("%d of %s held",
		count[runfolder.Held], plural.Count(len(c.all), "property"))}
	if count[runfolder.Held] == 0 {
		f.Verdict = check.NotObserved
	}
	if len(c.all) == 0 {
		f.Summary = "an SDK has written its file, but no assertion was reached"
	}
	for _, part := range []struct {
		count int
		words string
	}{
		{count[runfolder.NotReached] + count[runfolder.NeverTrue], "never reached"},
		{c.torn, "torn lines"},
	} {
		if part.count > 0 {
			f.Summary += fmt.Sprintf("; %s: %d", part.words, part.count)
		}
	}
	return f
}

// excuseProperties marks the broken properties as excused whose failures all have an excuse.
func excuseProperties(result *runfolder.Result) {
	failed := map[[2]string]bool{}
	for _, f := range result.Findings {
		if id := [2]string{f.Check, f.Said}; f.Kind == check.KindProperty {
			failed[id] = failed[id] || f.Verdict == check.Fail
		}
	}
	for i, p := range result.Properties {
		if fails, found := failed[[2]string{p.Check, p.Message}]; p.Outcome == runfolder.Broken && found && !fails {
			result.Properties[i].Outcome = runfolder.Excused
		}
	}
}
