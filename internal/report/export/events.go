package export

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"
)

// traceEvent is an event of the Trace Event Format. Times are in microseconds.
type traceEvent struct {
	Name      string         `json:"name"`
	Category  string         `json:"cat,omitempty"`
	Phase     string         `json:"ph"`
	Time      float64        `json:"ts"`
	Duration  *float64       `json:"dur,omitempty"`
	Process   int            `json:"pid"`
	Thread    int            `json:"tid"`
	ID        int            `json:"id,omitempty"`
	Scope     string         `json:"s,omitempty"`
	Binding   string         `json:"bp,omitempty"`
	Arguments map[string]any `json:"args,omitempty"`

	at time.Duration
}

// Phases of events.
const (
	phaseSlice     = "X"
	phaseInstant   = "i"
	phaseCounter   = "C"
	phaseMetadata  = "M"
	phaseFlowBegin = "s"
	phaseFlowEnd   = "f"
)

// minSlice is the shortest slice that viewers still connect with an arrow.
const minSlice = time.Microsecond

// slice is a time span on a track.
type slice struct {
	from, to time.Duration
	name     string
	args     map[string]any
	flow     int    // number of an arrow; 0: none
	end      string // phaseFlowBegin or phaseFlowEnd: which end of the arrow this slice is
}

// events collects the events of a trace. Each track is written as a "thread", and each group of tracks as a "process".
type events struct {
	all               []traceEvent
	processes, tracks int
}

// group begins a group of tracks. Groups are shown in the order in which they were added.
func (e *events) group(name string) int {
	e.processes++
	e.metadata("process_name", e.processes, 0, map[string]any{"name": name})
	e.metadata("process_sort_index", e.processes, 0, map[string]any{"sort_index": e.processes})
	return e.processes
}

// track adds a track to a group. The track's number is unique in the whole trace, because Perfetto requires unique thread ids.
func (e *events) track(group int, name string) int {
	e.tracks++
	number := 1000 + e.tracks // must differ from all group numbers, or viewers treat the track as a main thread
	e.metadata("thread_name", group, number, map[string]any{"name": name})
	e.metadata("thread_sort_index", group, number, map[string]any{"sort_index": e.tracks})
	return number
}

func (e *events) metadata(name string, group, track int, args map[string]any) {
	e.all = append(e.all, traceEvent{Name: name, Phase: phaseMetadata, Process: group, Thread: track, Arguments: args})
}

func (e *events) instant(group, track int, at time.Duration, name string, args map[string]any) {
	e.all = append(e.all, traceEvent{Name: name, Phase: phaseInstant, Scope: "t", Process: group, Thread: track, Arguments: args, at: at})
}

func (e *events) counter(group int, name string, at time.Duration, value int64) {
	e.all = append(e.all, traceEvent{Name: name, Phase: phaseCounter, Process: group, Arguments: map[string]any{"value": value}, at: at})
}

// slices adds slices to a track. The format does not allow partial overlaps, so a slice that overlaps another goes to an extra track.
func (e *events) slices(group int, name string, all []slice) {
	slices.SortStableFunc(all, func(a, b slice) int { return cmp.Compare(a.from, b.from) })
	var tracks []int
	var free []time.Duration // when the last slice of each track ends
	for _, s := range all {
		s.to = max(s.to, s.from+minSlice)
		i := slices.IndexFunc(free, func(end time.Duration) bool { return end <= s.from })
		if i < 0 {
			i = len(free)
			label := name
			if i > 0 {
				label = fmt.Sprintf("%s (%d)", name, i+1)
			}
			tracks, free = append(tracks, e.track(group, label)), append(free, 0)
		}
		free[i] = s.to
		duration := microseconds(s.to - s.from)
		e.all = append(e.all, traceEvent{Name: s.name, Phase: phaseSlice, Duration: &duration, Process: group, Thread: tracks[i], Arguments: s.args, at: s.from})
		if s.flow != 0 {
			arrow := traceEvent{Name: "message", Category: "message", Phase: s.end, ID: s.flow, Process: group, Thread: tracks[i], at: s.from}
			if s.end == phaseFlowEnd {
				arrow.Binding = "e" // the arrow ends at the enclosing slice instead of the next slice
			}
			e.all = append(e.all, arrow)
		}
	}
}

// write writes the trace. Viewers expect no negative times, so time 0 is the first event.
func (e *events) write(w io.Writer) error {
	first := time.Duration(0)
	for _, event := range e.all {
		first = min(first, event.at)
	}
	out := bufio.NewWriter(w)
	separator := `{"displayTimeUnit":"ms","traceEvents":[` + "\n"
	for _, event := range e.all {
		if event.Phase != phaseMetadata {
			event.Time = microseconds(event.at - first)
		}
		text, err := json.Marshal(event)
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "%s%s", separator, text)
		separator = ",\n"
	}
	fmt.Fprint(out, "\n]}\n")
	return out.Flush() // also returns the error of an earlier write
}

func microseconds(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }
