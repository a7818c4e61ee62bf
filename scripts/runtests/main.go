package main

import (
	"fmt"
	"os"
	"slices"
	"time"
)

func main() {
	flags, packages := splitArguments(os.Args[1:])
	quick := packages == nil && slices.Contains(flags, "-short")
	suites, err := chooseSuites(quick, packages)
	if err != nil {
		fmt.Fprintln(os.Stderr, "runtests:", err)
		os.Exit(1)
	}
	results := newTally(os.Stdout)
	for _, s := range suites {
		began := time.Now()
		if err := s.run(flags, results); err != nil {
			results.broken(fmt.Sprintf("%s: %v", s.name, err))
		}
		results.print(fmt.Sprintf("%s: %.0f s\n", s.name, time.Since(began).Seconds()))
	}
	if quick {
		if err := results.skips().write(skipsFile); err != nil {
			results.broken(err.Error())
		}
	}
	if !results.summarize() {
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

// chooseSuites returns the suites in their order. They run one after the other, so that none makes the host busy for another.
func chooseSuites(quick bool, packages []string) ([]suite, error) {
	if packages != nil {
		return []suite{moduleSuite("the packages", packages)}, nil
	}
	if quick {
		return quickSuites(".")
	}
	omitted, err := unchanged(".", os.Getenv(since), rareTests())
	if err != nil {
		return nil, err
	}
	for _, r := range omitted {
		fmt.Printf("left to make release-check, because their folders have not changed: %s\n", r.name)
	}
	if os.Getenv(afterQuick) != "" {
		left, err := readSkips(skipsFile)
		if err == nil && len(left) > 0 {
			return fullSuites(left.without(omitted).selection(), omitted), nil
		}
		fmt.Println("make test has not said what it skipped, so all tests run")
	}
	all, err := listPackages(".")
	if err != nil {
		return nil, err
	}
	names := slices.DeleteFunc(all.names(), omitted.hasPackage)
	return append(fullSuites(names, omitted), plantedSuite()), nil
}
