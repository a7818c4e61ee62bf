package amqp

import (
	"cmp"
	"slices"

	"whitewater/internal/network/request"
)

// maxRemembered bounds the consumers of a channel, and its runs of deliveries. Beyond it, a name lacks its queue.
const maxRemembered = 4096

type channel struct {
	calls       []call // without a reply, in order
	confirms    bool
	published   uint64              // since the confirms began
	unconfirmed []publication       // in order
	consumers   map[string]consumer // by tag
	deliveries  []run
	closedWith  string // the status with which the broker has closed it
}

type call struct {
	request.Pending
	reply    method
	consumer // of basic.consume and basic.get
}

type consumer struct {
	queue  string
	ending string // of the names of its deliveries
}

type publication struct {
	request.Pending
	tag uint64
}

// run is deliveries that have followed each other from one queue.
type run struct {
	first uint64 // tag
	queue string
}

func (ch *channel) consumes(tag string, c consumer) {
	if len(ch.consumers) < maxRemembered {
		ch.consumers[tag] = c
	}
}

func (ch *channel) delivered(tag uint64, queue string) {
	if len(ch.deliveries) > 0 && ch.deliveries[len(ch.deliveries)-1].queue == queue {
		return
	}
	if len(ch.deliveries) == maxRemembered {
		ch.deliveries = ch.deliveries[1:]
	}
	ch.deliveries = append(ch.deliveries, run{tag, queue})
}

// queueOf returns the queue of a delivery. The tag 0 stands for all deliveries, and gives the queue of the last.
func (ch *channel) queueOf(tag uint64) string {
	for _, r := range slices.Backward(ch.deliveries) {
		if tag == 0 || r.first <= tag {
			return r.queue
		}
	}
	return ""
}

// confirm ends the publication with a tag. "multiple" includes the earlier ones, or all if the tag is 0.
func (ch *channel) confirm(tag uint64, multiple bool, outcome request.Outcome, status string) {
	from, found := slices.BinarySearchFunc(ch.unconfirmed, tag, func(p publication, tag uint64) int { return cmp.Compare(p.tag, tag) })
	to := from
	if found {
		to++
	}
	if multiple {
		from = 0
	}
	if multiple && tag == 0 {
		to = len(ch.unconfirmed)
	}
	for _, p := range ch.unconfirmed[from:to] {
		p.End(outcome, status)
	}
	if from == 0 { // the usual case needs no copy
		ch.unconfirmed = ch.unconfirmed[to:]
	} else {
		ch.unconfirmed = slices.Delete(ch.unconfirmed, from, to)
	}
}

// end ends all that waits for a reply, and reports whether there was anything.
func (ch *channel) end(outcome request.Outcome, status string) bool {
	waited := len(ch.calls)+len(ch.unconfirmed) > 0
	ch.confirm(0, true, outcome, status)
	for _, c := range ch.calls {
		c.End(outcome, status)
	}
	ch.calls = nil
	return waited
}
