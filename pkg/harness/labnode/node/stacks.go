package node

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	maxPlaces      = 8 // the harness shows one line of 1000 bytes
	framesPerPlace = 2 // the innermost frame may be a helper that only takes the lock
	waitsForLock   = "waits for a lock"
)

var (
	stackHead  = regexp.MustCompile(`^goroutine \d+ \[([^,\]]+)`)
	stackFrame = regexp.MustCompile(`(?m)^\S*/[^./\s]*\.(?:\(\*?\w+\)\.)?(\S+)\(.*\)\n\t(.+\.go):(\d+)`)
)

// place is where goroutines wait, and for what.
type place struct{ frames, does string }

// waits says where the goroutines of a dump wait in the files of a folder. Those that wait for a lock come last, because the cause is
// usually the goroutine that holds it.
func waits(dump, folder string) string {
	counts := map[place]int{}
	for stack := range strings.SplitSeq(dump, "\n\n") {
		if p, ok := placeOf(stack, folder); ok {
			counts[p]++
		}
	}
	if len(counts) == 0 {
		return "stdout.log has the stacks of its goroutines."
	}
	rank := map[string]int{waitsForLock: 1}
	places := slices.SortedFunc(maps.Keys(counts), func(a, b place) int {
		return cmp.Or(rank[a.does]-rank[b.does], counts[a]-counts[b], cmp.Compare(a.frames, b.frames), cmp.Compare(a.does, b.does))
	})
	var words []string
	for _, p := range places[:min(len(places), maxPlaces)] {
		text := p.frames + " " + p.does
		if counts[p] > 1 {
			text += fmt.Sprintf(" (%d goroutines)", counts[p])
		}
		words = append(words, text)
	}
	if more := len(places) - maxPlaces; more == 1 {
		words = append(words, "1 more place in stdout.log")
	} else if more > 1 {
		words = append(words, fmt.Sprintf("%d more places in stdout.log", more))
	}
	return "Its goroutines: " + strings.Join(words, "; ")
}

// placeOf returns the innermost frames of a stack that are in the folder. ok is false if it has none.
func placeOf(stack, folder string) (p place, ok bool) {
	var frames []string
	for _, m := range stackFrame.FindAllStringSubmatch(stack, -1) {
		if function, file, line := m[1], m[2], m[3]; filepath.Dir(file) == folder && len(frames) < framesPerPlace {
			frames = append(frames, fmt.Sprintf("%s (%s:%s)", function, filepath.Base(file), line))
		}
	}
	head := stackHead.FindStringSubmatch(stack)
	if head == nil || len(frames) == 0 {
		return place{}, false
	}
	p = place{strings.Join(frames, " called by "), "is in " + head[1]}
	switch state := head[1]; {
	case strings.Contains(stack, "(*ClientEnd).Call("):
		p.does = "waits for a reply"
	case strings.Contains(state, "Mutex."):
		p.does = waitsForLock
	case strings.HasPrefix(state, "chan send"):
		p.does = "waits to send on a channel"
	case strings.HasPrefix(state, "chan receive"):
		p.does = "waits to receive from a channel"
	case state == "sync.Cond.Wait":
		p.does = "waits for a condition"
	case state == "sleep":
		p.does = "sleeps"
	case strings.HasPrefix(state, "runn"):
		p.does = "runs"
	}
	return p, true
}
