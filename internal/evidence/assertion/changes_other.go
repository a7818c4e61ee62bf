//go:build !linux

package assertion

import "time"

// changes reports none, so the files are polled.
type changes struct{ writers map[string]int }

func watchChanges(string) *changes { return &changes{} }

func (*changes) await(limit time.Duration) (paths []string, complete bool) {
	time.Sleep(min(limit, pollPause))
	return nil, false
}

func (*changes) close() error { return nil }
