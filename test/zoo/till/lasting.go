package main

import (
	"fmt"
	"os"
)

// lastingChecks write in their first run on a system, and read that back in each run. A kill of the service loses jobs, but no uploads.
func lastingChecks() map[string]test {
	shop := peer{"http://localhost:8080", clientTimeout}
	return map[string]test{
		"job":    steps(once(steps(shop.post("/patient-jobs"), shop.awaitJob)), shop.answers("/jobs/", "finished")),
		"upload": steps(once(shop.upload), shop.answers("/uploads/", lastingID)),
	}
}

// lastingID is the identifier of such a check in all its runs.
const lastingID = "first"

// once leaves a step out after it has succeeded on a system.
func once(step test) test {
	markDone := func(string) error { return os.WriteFile(workFile("done"), nil, 0o644) }
	return func(id string) error {
		_, err := os.Stat(workFile("done"))
		if os.IsNotExist(err) {
			return steps(step, markDone)(id)
		}
		return err
	}
}

func (p peer) answers(route, want string) test {
	return func(id string) error {
		got, err := p.call("GET", route+id, "")
		if err == nil && got != want {
			return fmt.Errorf("got %s, want %s", got, want)
		}
		return err
	}
}
