package main

import (
	"fmt"
	"os"
	"slices"
	"sync"
)

func main() {
	results := newTally(os.Stdout)
	quick := slices.Contains(os.Args[1:], "-short")
	var lanes sync.WaitGroup
	for _, lane := range chooseSuites(quick) {
		lanes.Go(func() {
			for _, s := range lane {
				if err := s.run(os.Args[1:], results); err != nil {
					results.broken(fmt.Sprintf("%s: %v", s.name, err))
				}
			}
		})
	}
	lanes.Wait()
	if quick {
		if err := results.skips().write(skipsFile); err != nil {
			results.broken(err.Error())
		}
	}
	if !results.summarize() {
		os.Exit(1)
	}
}

func chooseSuites(quick bool) [][]suite {
	everything := []string{"./cmd/...", "./deploy/...", "./test/...", "./..."}
	if quick {
		return [][]suite{{moduleSuite(everything)}}
	}
	if os.Getenv(afterQuick) != "" {
		left, err := readSkips(skipsFile)
		if err == nil && len(left) > 0 {
			return fullSuites(left.selection())
		}
		fmt.Println("make test has not said what it skipped, so all tests run")
	}
	return append(fullSuites(everything), []suite{plantedSuite()})
}
