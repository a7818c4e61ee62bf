package main

import (
	"fmt"
	"os"
	"slices"
	"sync"
)

func main() {
	results := newTally(os.Stdout)
	var lanes sync.WaitGroup
	for _, lane := range suites(slices.Contains(os.Args[1:], "-short")) {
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
