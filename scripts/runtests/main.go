package main

import (
	"fmt"
	"os"
	"slices"
	"sync"
)

func main() {
	results := newTally(os.Stdout)
	quick, packages := slices.Contains(os.Args[1:], "-short"), []string{"./cmd/...", "./deploy/...", "./test/...", "./..."}
	if !quick && os.Getenv(afterQuick) != "" {
		var err error
		if packages, err = deeperPackages(); err != nil || len(packages) == 0 {
			results.broken(fmt.Sprint("cannot list the packages: ", err))
		}
	}
	var lanes sync.WaitGroup
	for _, lane := range suites(quick, packages) {
		lanes.Go(func() {
			for _, s := range lane {
				if err := s.run(os.Args[1:], results); err != nil {
					results.broken(fmt.Sprintf("%s: %v", s.name, err))
				}
			}
		})
	}
	lanes.Wait()
	if !results.summarize() {
		os.Exit(1)
	}
}
