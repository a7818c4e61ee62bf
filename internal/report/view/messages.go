package view

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"reflect"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos/event"
)

// maxMessages bounds the messages of a Run. If there are more, those around the failure are kept.
const maxMessages = 5000

// Message is a request or a reply between two nodes, as the proxy received it.
type Message struct {
	At     time.Duration  `json:"at"` // when it passed the proxy
	From   string         `json:"from"`
	To     string         `json:"to"`
	Method string         `json:"method"`
	Reply  bool           `json:"reply,omitempty"`
	Call   string         `json:"call"`             // the same for a request and its reply
	Delay  time.Duration  `json:"delay,omitempty"`  // delay that faults added
	Fate   []string       `json:"fate,omitempty"`   // what faults did to it
	Lost   bool           `json:"lost,omitempty"`   // it never arrived
	Fields map[string]any `json:"fields,omitempty"` // messages may share it
}

// messages reads what passed the proxy.
func (r *reader) messages() {
	r.run.Messages = []Message{}
	w := window{reader: r, around: r.run.center(), delays: map[string]time.Duration{}}
	if err := runfolder.Each(r.folder, runfolder.OlderMessagesFile, w.add); err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.run.missing("The older messages between the nodes are missing: %v.", err)
	}
	if len(w.kept) > 0 { // the record was rotated, perhaps more than once
		r.heartbeatRecord.lacksStart = true
	}
	err := runfolder.Each(r.folder, runfolder.MessagesFile, w.add)
	if errors.Is(err, fs.ErrNotExist) {
		r.run.missing("The messages between the nodes were not recorded.")
	} else if err != nil {
		r.run.missing("The messages between the nodes are incomplete: %v.", err)
	}
	if w.lost > 0 {
		r.run.missing("%s between the nodes %s missing, because the harness was too busy to record %s.",
			plural.Count(w.lost, "message"), plural.Agree(w.lost, "is", "are"), plural.Agree(w.lost, "it", "them"))
	}
	if w.paused {
		r.run.missing("Messages between the nodes are missing, because under heavy load the harness records them only part of the time. A lower rate of the load avoids this.")
	}
	if len(w.kept) == 0 && err == nil {
		r.run.missing("The proxy cannot read the messages of this system, so they are not shown.")
	}
	w.trim()
	r.run.Messages = append(r.run.Messages, w.kept...)
}

// center returns the time around which messages are most interesting: that of the failure, or of the first fault.
func (r *Run) center() time.Duration {
	for _, kind := range []string{"failure", "exit", "fault"} {
		for _, m := range r.Course {
			if m.Kind == kind {
				return m.At
			}
		}
	}
	return 0
}

// nearest returns the maxMessages messages that are closest in time to center. "all" must be sorted by time.
func nearest(all []Message, center time.Duration) []Message {
	from, to := 0, len(all)
	for to-from > maxMessages {
		if center-all[from].At > all[to-1].At-center {
			from++
		} else {
			to--
		}
	}
	return all[from:to]
}

// window keeps the messages around one time, out of any number of the proxy's events.
type window struct {
	*reader
	around time.Duration
	kept   []Message
	delays map[string]time.Duration // the event of a fault comes directly before the event of the affected message
	lost   int                      // events that were not recorded
	paused bool                     // the recording has gaps
}

func (w *window) add(e event.Event) {
	switch e.Kind {
	case runfolder.MessagesPaused:
		w.paused = true
		w.heartbeatRecord.noteGap()
	case event.Lost:
		w.heartbeatRecord.noteGap()
		var detail event.LostDetail
		if json.Unmarshal(e.Detail, &detail) == nil {
			w.lost += int(detail.Count)
		}
	case event.Fault:
		var detail event.FaultDetail
		if json.Unmarshal(e.Detail, &detail) == nil {
			w.delays[callOf(e, detail.ID)+detail.Kind] += time.Duration(detail.DelayMS * float64(time.Millisecond))
		}
	case event.Message:
		var detail event.MessageDetail
		if json.Unmarshal(e.Detail, &detail) != nil {
			return
		}
		m := w.message(e, detail)
		w.heartbeatRecord.add(m)
		m.Fields = w.shared(m)
		m.Delay = w.delays[m.Call+detail.Kind]
		delete(w.delays, m.Call+detail.Kind)
		if w.kept = append(w.kept, m); len(w.kept) == 2*maxMessages {
			w.trim()
		}
	}
}

// lookBack is how many messages are searched for equal fields.
const lookBack = 64

// shared returns the fields of a message, in the memory of the last one on its way if they are equal. Those of heartbeats are.
func (w *window) shared(m Message) map[string]any {
	for _, last := range slices.Backward(w.kept[max(0, len(w.kept)-lookBack):]) {
		if last.From != m.From || last.To != m.To {
			continue
		}
		if reflect.DeepEqual(last.Fields, m.Fields) {
			return last.Fields
		}
		break
	}
	return m.Fields
}

func (w *window) trim() {
	slices.SortStableFunc(w.kept, func(a, b Message) int { return cmp.Compare(a.At, b.At) })
	w.kept = slices.Clone(nearest(w.kept, w.around))
}

func (r *reader) message(e event.Event, d event.MessageDetail) Message {
	from, to, _ := strings.Cut(e.Link, "->")
	_, method, found := strings.Cut(d.Method, ".") // Raft.RequestVote
	if !found {
		method = d.Method
	}
	m := Message{At: r.since(e.Mono), From: from, To: to, Method: method, Reply: d.Kind == "response", Call: callOf(e, d.ID), Fate: d.Fate, Fields: d.Fields}
	if m.Reply {
		m.From, m.To = to, from
	}
	if n := len(d.Fate); n > 0 {
		m.Lost = slices.Contains([]string{"drop", "black_hole", "discarded", "error"}, d.Fate[n-1])
	}
	return m
}

// callOf names a call: its link, connection and number.
func callOf(e event.Event, id uint32) string {
	return fmt.Sprintf("%s %d.%d", e.Link, e.Connection, id)
}
