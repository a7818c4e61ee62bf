package judge

import (
	"whitewater/internal/check"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network"
	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos/witness"
)

// judgment applies the rule of verdict.go to one run. Each of its parts has one subject, and none can reach the judgment.
type judgment struct {
	*facts
	folder *runfolder.Folder
	table  check.Table

	// These serve the rule itself.
	reader   *evidenceReader
	timing   *timing
	coverage *coverage
	bug      *plantedBug

	// These are about the system under test.
	answers  *answers
	problems *problems
	exits    *exits
	starts   *starts
	output   *output
	disks    *diskFaults
	steady   *steadyState
	rules    *metricRules
	limits   *availability

	// These are about the user's tests.
	commands *commandLog
	tests    *testCommands
	tries    *commandTries
	suite    *userSuite
	writes   *writtenData

	// These are about the conditions of the run.
	cpu         *cpuWaits
	host        *hostTrouble
	instruments *instruments
	skips       *skips
	reach       *faultReach
	file        *systemFile
}

// records is what only the folders of some runs have.
type records struct {
	commands runfolder.Commands
	steady   steady.Record
	suite    *suite.Record
	witness  *witness.Report
}

func open(folder *runfolder.Folder) (*judgment, error) {
	known, err := readFacts(folder)
	if err != nil {
		return nil, err
	}
	var more records
	more.commands, err = folder.Commands()
	if err != nil {
		return nil, err
	}
	more.steady, err = runfolder.ReadSteady(folder)
	if err != nil {
		return nil, err
	}
	more.suite, err = runfolder.ReadSuite(folder)
	if err != nil {
		return nil, err
	}
	if err := optional(folder.ReadJSON(runfolder.WitnessFile, &more.witness)); err != nil {
		return nil, err
	}
	return newJudgment(folder, known, more), nil
}

// newJudgment gives each part what it needs.
func newJudgment(folder *runfolder.Folder, known *facts, more records) *judgment {
	j := &judgment{facts: known, folder: folder, table: check.Rows()}
	course := &known.course
	j.reader = &evidenceReader{facts: known, folder: folder, witness: more.witness}
	j.timing = &timing{facts: known}
	j.coverage = &coverage{facts: known}

	j.cpu = &cpuWaits{facts: known, timing: j.timing, waited: course.Machine.Waited}
	j.host = &hostTrouble{facts: known, timing: j.timing, table: j.table}
	j.instruments = &instruments{course: course, timing: j.timing, table: j.table}
	j.skips = &skips{course: course}
	j.reach = &faultReach{facts: known, timing: j.timing, format: folder.Manifest.Format}
	j.file = &systemFile{facts: known, table: j.table}

	j.answers = &answers{facts: known, failover: &failover{facts: known}, service: &service{facts: known}}
	j.problems = &problems{facts: known}
	j.exits = &exits{facts: known}
	j.starts = &starts{facts: known, timing: j.timing}
	j.output = &output{facts: known, folder: folder}
	j.disks = &diskFaults{facts: known, timing: j.timing}
	j.steady = &steadyState{Record: more.steady, course: course}
	j.rules = &metricRules{facts: known, folder: folder, coverage: j.coverage, cpu: j.cpu}

	j.commands = &commandLog{Commands: more.commands}
	j.suite = &userSuite{system: j.system, plan: j.plan, course: course, commands: j.commands, record: more.suite}
	j.suite.review()
	j.tries = &commandTries{course: course, commands: j.commands, steady: j.steady, suite: j.suite}
	j.tests = &testCommands{facts: known, commands: j.commands, coverage: j.coverage, steady: j.steady, suite: j.suite, tries: j.tries}
	j.writes = &writtenData{facts: known, folder: folder, commands: j.commands}
	j.limits = &availability{facts: known, cpu: j.cpu, requests: &testRequests{facts: known, folder: folder, commands: j.commands}}

	j.bug = &plantedBug{facts: known, table: j.table, timing: j.timing, cpu: j.cpu, witness: more.witness}
	return j
}

// evidence reads the run, and lets the parts of the judgment learn from it. Nothing changes them afterwards.
func (j *judgment) evidence() (*check.Run, error) {
	e, err := j.reader.read()
	if err != nil {
		return nil, err
	}
	c := &j.course
	if err := j.answers.findWorkload(e); err != nil {
		return nil, err
	}
	j.cpu.measureScrapes(e.Samples)
	e.Proxy = e.Samples[runfolder.ProxyName]
	delete(e.Samples, runfolder.ProxyName)
	if c.Ending == "" {
		j.reader.cutToComplete(e)
	}
	e.Start = c.Start
	e.End = c.End
	j.reach.judgeOutages(e)
	j.reach.judgeBypasses(e.Faults)
	proxySawNothing := j.system.Network().Has(network.Control) && silent(e.Proxy)
	if c.Silent || proxySawNothing {
		e.Faults = j.reach.judgeSilence(e.Faults)
	}
	j.file.mistakes = j.file.findMistakes(e.History)
	return e, nil
}
