package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"
)

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 2 && args[0] == "ci" && args[1] != "":
		err = runSteps(args[1])
	case len(args) == 1 && args[0] == "release":
		err = runSteps("")
	default:
		err = runTests(splitArguments(args))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "runtests:", err)
		os.Exit(1)
	}
}

// splitArguments returns the arguments before and after "--".
func splitArguments(args []string) (flags, packages []string) {
	i := slices.Index(args, "--")
	if i < 0 {
		return args, nil
	}
	return args[:i], args[i+1:]
}

// runTests runs the suites one after the other, so that none makes the host busy for another.
func runTests(flags, packages []string) error {
	passedFile := os.Getenv(passedVariable)
	p, err := newPlanner(".", os.Getenv(since), passedFile)
	if err := errors.Join(err, os.Unsetenv(passedVariable)); err != nil { // some tests run scripts/steps
		return err
	}
	suites, err := p.suites(flags, packages, passedFile != "")
	if err != nil {
		return err
	}
	if len(suites) == 0 {
		fmt.Println("no test is due")
		return nil
	}
	results := newTally(os.Stdout)
	results.needsNoPass = p.changes != nil && slices.Contains(flags, "-race")
	for _, s := range suites {
		began := time.Now()
		if err := s.run(flags, results); err != nil {
			results.broken(fmt.Sprintf("%s: %v", s.name, err))
		}
		results.print(fmt.Sprintf("%s: %.0f s\n", s.name, time.Since(began).Seconds()))
	}
	if passedFile != "" && len(results.refused) == 0 {
		depth := map[bool]string{true: quickly, false: fully}[slices.Contains(flags, "-short")]
		err = appendLines(passedFile, results.passLines(depth, p.rows))
	}
	if !results.summarize() {
		return errors.Join(err, errors.New("the tests have not passed"))
	}
	return err
}

// suites is told whether it is one of the steps of the schedule, which has another for the planted bugs.
func (p planner) suites(flags, packages []string, isStep bool) ([]suite, error) {
	isShort := slices.Contains(flags, "-short")
	switch {
	case slices.Contains(flags, "-race"):
		return p.raceSuites(isShort, packages), nil
	case packages != nil:
		return []suite{p.moduleSuite("the packages", packages)}, nil
	case isShort:
		return p.quickSuites(), nil
	}
	suites, err := p.fullSuites()
	if !isStep {
		suites = append(suites, p.plantedSuite())
	}
	return suites, err
}
