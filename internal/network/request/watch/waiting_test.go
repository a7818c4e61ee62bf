package watch

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/network/request"
)

const halfReply = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"

// reply sends a segment that the caller does not acknowledge. It returns the function that delivers it.
func (w *wire) reply(text string) (deliver func()) {
	s := w.segment(callee, []byte(text))
	w.Sent(s)
	return func() { w.Delivered(s.Flow, s.Seq, uint32(len(text))) }
}

func (w *wire) waitingStory() string {
	var all []string
	for _, r := range slices.SortedFunc(slices.Values(w.Waiting("api", 0)), request.BySent) {
		all = append(all, fmt.Sprintf("began %t, stream %t", r.ReplyBegan, r.MayBeStream()))
	}
	return strings.Join(all, " | ")
}

func TestWatcher_GivenUp(t *testing.T) {
	w := newNetwork().dial()
	w.send(caller, []byte(post))
	waiting := w.GivenUp(0)
	w.send(caller, nil)
	first, again := w.GivenUp(0), w.GivenUp(0)
	if len(waiting) != 0 || len(first) != 1 || first[0].Name != "POST /orders/{}" || len(again) != 0 {
		t.Errorf("before the close %v, after it %v, and then %v", waiting, first, again)
	}
}

func TestWaiting_ListsWhatTheCallerLacks(t *testing.T) {
	const lost = "began true, stream false"
	for name, c := range map[string]struct {
		then func(*wire)
		want string
	}{
		"no reply":              {func(*wire) {}, "began false, stream false"},
		"acknowledged":          {func(w *wire) { w.send(callee, []byte(created)) }, ""},
		"delivered":             {func(w *wire) { w.reply(created)() }, ""},
		"lost":                  {func(w *wire) { w.reply(created) }, lost},
		"lost with the power":   {func(w *wire) { w.reply(created); w.Rebooted("db") }, lost},
		"end lost":              {func(w *wire) { w.reply(created[:20])(); w.reply(created[20:]) }, lost},
		"beginning lost":        {func(w *wire) { w.reply(created[:20]); w.reply(created[20:])() }, lost},
		"delivered in parts":    {func(w *wire) { w.reply(created[:20])(); w.reply(created[20:])() }, ""},
		"the second reply lost": {func(w *wire) { w.send(caller, []byte(post)); w.reply(created)(); w.reply(created) }, lost},
	} {
		t.Run(name, func(t *testing.T) {
			w := newNetwork().dial()
			defer w.Close()
			w.send(caller, []byte(post))
			c.then(w)
			want(t, w.waitingStory(), c.want)
			if others := slices.Concat(w.Waiting("db", 0), w.Waiting("api", w.clock)); len(others) > 0 {
				t.Errorf("of another machine, or too early: %+v", others)
			}
		})
	}
}

func TestWaiting_ListsAStreamOnlyIfItIsCutOff(t *testing.T) {
	const cutOff = "began true, stream true"
	leave := func(w *wire) {
		s := w.segment(caller, nil)
		s.FIN = true
		s.Acked = w.byFlow[s.Flow].replies.first + uint32(len(halfReply))
		w.Sent(s)
	}
	for name, c := range map[string]struct {
		then func(*wire)
		want string
	}{
		"it flows":                  {func(w *wire) { w.reply("x")() }, ""},
		"it is delayed":             {func(w *wire) { w.reply("x"); leave(w) }, ""},
		"its caller has left":       {leave, ""},
		"its end follows late":      {func(w *wire) { leave(w); w.reply(" more") }, ""},
		"a cut after that":          {func(w *wire) { leave(w); w.Cut(w.flows[callee]); leave(w) }, ""},
		"a power loss after that":   {func(w *wire) { leave(w); w.Rebooted("db") }, ""},
		"a cut that has ended":      {func(w *wire) { w.Cut(w.flows[callee]); w.reply("x")() }, ""},
		"a cut":                     {func(w *wire) { w.Cut(w.flows[callee]); leave(w) }, cutOff},
		"a cut of acknowledgements": {func(w *wire) { w.Cut(w.flows[caller]); w.reply("x")(); leave(w) }, cutOff},
		"a power loss":              {func(w *wire) { w.Rebooted("db"); leave(w) }, cutOff},
	} {
		t.Run(name, func(t *testing.T) {
			w := newNetwork().dial()
			defer w.Close()
			w.send(caller, []byte(post))
			w.send(callee, []byte(halfReply))
			c.then(w)
			want(t, w.waitingStory(), c.want)
		})
	}
}

func TestWatcher_GivesTheHandshakeToTheFirstRequest(t *testing.T) {
	n := newNetwork()
	defer n.Close()
	f := Flow{"api", "db", 1, 80}
	w := &wire{n, [2]Flow{f, f.opposite()}, [2]uint32{1, 1}}
	for range 3 { // the kernel repeats it
		n.Sent(Segment{Flow: f, SYN: true})
		n.clock += int64(time.Second)
	}
	w.send(caller, []byte(post))
	open := n.Waiting("api", 0)
	w.send(callee, []byte(created))
	w.send(caller, []byte(post))
	w.send(callee, []byte(created))
	var got []time.Duration
	for _, r := range slices.Concat(open, n.records) {
		got = append(got, r.Connecting.Round(time.Second))
	}
	if !slices.Equal(got, []time.Duration{3 * time.Second, 3 * time.Second, 0}) {
		t.Error(got)
	}
}
