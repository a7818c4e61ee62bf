package main

import (
	"fmt"
	"os"
	"sync"
)

func main() {
	results := newTally(os.Stdout)
	var lanes sync.WaitGroup
	for _, lane := range suites() {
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
