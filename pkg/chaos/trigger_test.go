package chaos

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/chaos/trigger"
	"whitewater/pkg/wire"
)

// triggerFixture is a proxy with a link each way between n1 and n2, and a connection through each.
type triggerFixture struct {
	*proxyFixture
	addr           map[string]string
	client, server *peer // of n1->n2
	back, backEnd  *peer // of n2->n1
	id             byte
}

func newTriggerFixture(t *testing.T) *triggerFixture {
	f := &triggerFixture{proxyFixture: newProxyFixture(t, Options{}), addr: make(map[string]string)}
	join := func(source, target string) (client, server *peer) {
		ln := listener(t)
		name := source + "->" + target
		f.addr[name] = f.link(Proxy{Name: name, Upstream: ln.Addr().String(), Protocol: ProtocolMsgpackRPC, Source: source, Target: target})
		return pair(t, f.addr[name], ln)
	}
	f.client, f.server = join("n1", "n2")
	f.back, f.backEnd = join("n2", "n1")
	return f
}

// on adds a trigger.
func (f *triggerFixture) on(t Trigger) {
	f.t.Helper()
	_, err := Do(f.ctx, f, AddTrigger(t))
	must(f.t, err)
}

// fired waits until a trigger has this many matches and firings.
func (f *triggerFixture) fired(name string, matches, fired uint64) Trigger {
	f.t.Helper()
	var last Trigger
	f.await(func() bool {
		var err error
		last, err = f.Trigger(f.ctx, name)
		must(f.t, err)
		return last.Matches == matches && last.Fired == fired
	}, fmt.Sprintf("trigger %s did not come to %d matches and %d firings", name, matches, fired))
	if n := f.metric("chaosproxy_trigger_matches_total", "trigger="+name); n != float64(matches) {
		f.t.Errorf("%v matches in the metrics, want %d", n, matches)
	}
	if n := f.metric("chaosproxy_trigger_fired_total", "trigger="+name); n != float64(fired) {
		f.t.Errorf("%v firings in the metrics, want %d", n, fired)
	}
	return last
}

// call sends a request with n entries over n1->n2; it need not arrive.
func (f *triggerFixture) call(method string, n byte) {
	f.t.Helper()
	f.id++
	f.client.send(request(f.id, method, n))
}

// arrives makes sure that the next request to n2 has n entries.
func (f *triggerFixture) arrives(method string, n byte) wire.Frame {
	f.t.Helper()
	in := f.server.frame()
	if in.Method != method || !strings.HasSuffix(string(in.Body), string(body(n))) {
		f.t.Fatalf("%s with %x arrived, want %s with %d entries", in.Method, in.Body, method, n)
	}
	return in
}

// fields is a body with those fields.
func fields(t *testing.T, f map[string]any) []byte {
	t.Helper()
	var b []byte
	must(t, codec.NewEncoderBytes(&b, new(codec.MsgpackHandle)).Encode(f))
	return b
}

// ask sends a request with that body over n1->n2 and returns it as it arrives.
func (f *triggerFixture) ask(method string, with map[string]any) wire.Frame {
	f.t.Helper()
	f.id++
	head := append([]byte{0x94, 0, f.id, 0xa0 | byte(len(method))}, method...)
	f.client.send(append(append(head, 0x91), fields(f.t, with)...))
	return f.server.frame()
}

// reply answers with that body.
func (f *triggerFixture) reply(to wire.Frame, with map[string]any) {
	f.server.send(append([]byte{0x94, 1, 0xce, byte(to.ID >> 24), byte(to.ID >> 16), byte(to.ID >> 8), byte(to.ID), 0xc0}, fields(f.t, with)...))
}

// cutPair parts the two ends of the link.
func cutPair(name string, ms int64) []Change {
	return Changes{Partition{Name: name, Groups: [][]string{{"$source"}, {"$target"}}, DurationMS: ms}}
}

// note returns changes that leave a trace of each firing: a watch with its own name.
func note(name string) []Change { return Changes{AddWatch{Name: name, Kind: match.Request}} }

func (f *triggerFixture) notes() string {
	f.t.Helper()
	watches, err := f.Watches(f.ctx)
	must(f.t, err)
	var names []string
	for _, w := range watches {
		names = append(names, w.Name)
	}
	return strings.Join(names, " ")
}

// Phase before: the changes affect the message itself.
func TestTrigger_BeforeCutSwallowsTheMessage(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: OnLinks("n1->n2"), Method: "M", Match: "len(Entries) == 2"}, Do: cutPair("cut", 0)})
	f.call("M", 1)
	f.arrives("M", 1)
	f.call("M", 2)
	f.server.silent()
	f.back.send(request(1, "M", 0))
	f.backEnd.silent()
	_, err := Do(f.ctx, f, Heal{"cut"})
	must(t, err)
	f.call("M", 2) // it fires once alone
	f.arrives("M", 2)
	got := f.fired("t", 2, 1)
	if got.Phase != trigger.Before || got.Times != 1 || len(got.Links) != 1 || got.Failed != 0 {
		t.Errorf("shown: %+v", got)
	}
}

func TestTrigger_AfterCutLetsTheMessagePass(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: Between([]string{"n1"}, nil), Method: "M"}, Phase: trigger.After, Do: cutPair("cut", 0)})
	f.call("M", 1)
	f.arrives("M", 1)
	f.fired("t", 1, 1)
	f.call("M", 2)
	f.server.silent()
	_, err := Do(f.ctx, f, Heal{"cut"})
	must(t, err)
	f.call("M", 3)
	f.arrives("M", 3)
	f.fired("t", 2, 1)
}

// When n2 grants a vote in a term, cut n2 from the candidate for 300 ms.
func TestTrigger_GrantedVoteCutsTheVoterOff(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	events := f.events(event.Filter{Kinds: []string{event.Trigger, event.Change}})
	f.on(Trigger{
		Name:  "granted",
		When:  When{Targets: Between(nil, []string{"n2"}), Kind: match.Response, Method: "Raft.RequestVote", Request: "!PreVote", Match: "VoteGranted", Per: "Term"},
		Phase: trigger.After, Times: -1,
		Do: cutPair("granted-$n", 300),
	})
	vote := func(term uint64, preVote, granted bool) {
		f.reply(f.ask("Raft.RequestVote", map[string]any{"Term": term, "PreVote": preVote}), map[string]any{"Term": term, "VoteGranted": granted})
		f.client.frame()
	}
	vote(4, true, true)
	vote(4, false, false)
	f.fired("granted", 0, 0)

	start := time.Now() // the event of the cut is too late for this: its 300 ms have begun by then
	vote(4, false, true)
	var cut, healed ChangeDetail
	events.expect(event.Change, nil) // the trigger itself
	events.expect(event.Change, &cut)
	events.expect(event.Trigger, nil)
	f.call("M", 0)
	f.awaitMetric(1, "chaosproxy_frames_affected_total", "action=black_hole", "kind=request", "link=n1->n2")
	events.expect(event.Change, &healed)
	took := time.Since(start)
	if fmt.Sprintf("%T %T", cut.Changes[0], healed.Changes[0]) != "chaos.Partition chaos.Heal" || took < 300*time.Millisecond {
		t.Errorf("%+v, and after %v %+v", cut, took, healed)
	}
	vote(4, false, true) // once per term
	f.fired("granted", 2, 1)
	vote(5, false, true)
	f.fired("granted", 3, 2)
	events.expect(event.Change, &cut)
	want := Changes{Partition{Name: "granted-2", Groups: [][]string{{"n1"}, {"n2"}}, DurationMS: 300}}
	if !reflect.DeepEqual(cut.Changes, want) {
		t.Errorf("the second firing has made %+v, want %+v", cut.Changes, want)
	}
}

// After the third InstallSnapshot chunk, reset.
func TestTrigger_ThirdChunkResets(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{
		Name: "third", When: When{Targets: AllLinks(), Method: "Raft.InstallSnapshot", Nth: 3}, Phase: trigger.After,
		Do: Changes{ResetConnections{Links: []string{"$link"}}},
	})
	for i := range byte(3) {
		f.call("Raft.InstallSnapshot", i)
		f.arrives("Raft.InstallSnapshot", i)
	}
	f.client.expectReset()
	f.server.expectReset()
	f.back.send(request(1, "M", 0)) // the others stand
	f.backEnd.frame()
	f.fired("third", 3, 1)
}

// Phase before: a reset loses the message.
func TestTrigger_ResetsTheConnectionOfItsOwnPump(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Do: Changes{ResetConnections{Links: []string{"$link"}}}})
	f.call("M", 1)
	f.client.expectReset()
	f.server.expectReset()
	f.fired("t", 1, 1)
}

func TestTrigger_DeletesItsOwnLink(t *testing.T) {
	t.Parallel()
	for _, phase := range []string{trigger.Before, trigger.After} {
		f := newTriggerFixture(t)
		f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Phase: phase, Do: Changes{Delete{"$link"}}})
		f.call("M", 1)
		if phase == trigger.After {
			f.arrives("M", 1)
		}
		f.client.expectEnd()
		f.server.expectEnd()
		f.fired("t", 1, 1)
	}
}

// Two triggers that reset each other's link, and their own, while both are busy.
func TestTrigger_EachResetsTheOther(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	for name, targets := range map[string]Targets{"a": OnLinks("n1->n2"), "b": OnLinks("n2->n1")} {
		f.on(Trigger{
			Name: name, When: When{Targets: targets, Method: "M"}, Times: -1, Phase: map[string]string{"a": trigger.Before, "b": trigger.After}[name],
			Do: Changes{ResetConnections{Links: []string{"$reverse"}}, ResetConnections{Links: []string{"$link"}}},
		})
	}
	var wg sync.WaitGroup
	for _, addr := range f.addr {
		for range 4 {
			wg.Go(func() {
				for range 40 {
					c, err := net.Dial("tcp", addr)
					if err != nil {
						continue // reset before the dial returned
					}
					_, _ = c.Write(request(1, "M", 1))
					_ = c.SetReadDeadline(time.Now().Add(patience))
					var b [1]byte
					if _, err := c.Read(b[:]); errors.Is(err, os.ErrDeadlineExceeded) {
						t.Error("a connection hangs")
					}
					_ = c.Close()
				}
			})
		}
	}
	wg.Wait()
}

func TestTrigger_Counts(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name  string
		t     Trigger
		terms []uint64
		notes string
		match uint64
	}{
		{"once", Trigger{}, []uint64{1, 1, 1}, "w1", 3},
		{"twice", Trigger{Times: 2}, []uint64{1, 1, 1}, "w1 w2", 3},
		{"always", Trigger{Times: -1}, []uint64{1, 1, 1}, "w1 w2 w3", 3},
		{"third", Trigger{When: When{Nth: 3}}, []uint64{1, 1}, "", 2},
		{"from the second on", Trigger{Times: -1, When: When{Nth: 2}}, []uint64{1, 1, 1}, "w1 w2", 3},
		{"per term", Trigger{Times: -1, When: When{Per: "Term"}}, []uint64{1, 1, 2, 300, 2, 300}, "w1 w2 w3", 6},
		{"per term, twice", Trigger{Times: 2, When: When{Per: "Term"}}, []uint64{1, 1, 2, 3}, "w1 w2", 4},
		{"the second per term", Trigger{Times: -1, When: When{Per: "Term", Nth: 2}}, []uint64{1, 2, 2, 3, 1, 2}, "w1 w2", 6},
		{"per what is not there", Trigger{Times: -1, When: When{Per: "Nothing"}}, []uint64{1, 2}, "w1", 2},
		{"what matches", Trigger{Times: -1, When: When{Match: "Term >= 2 && Term <= 3"}}, []uint64{1, 2, 3, 4}, "w1 w2", 2},
		{"another method", Trigger{When: When{Method: "Other"}}, []uint64{1}, "", 0},
		{"replies", Trigger{When: When{Kind: match.Response}}, []uint64{1}, "", 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			f := newTriggerFixture(t)
			tr := tc.t
			tr.Name, tr.Do, tr.When.Targets = "t", note("w$n"), AllLinks()
			f.on(tr)
			for _, term := range tc.terms {
				f.ask("M", map[string]any{"Term": term})
			}
			got := f.fired("t", tc.match, uint64(len(strings.Fields(tc.notes))))
			if notes := f.notes(); notes != tc.notes {
				t.Errorf("%q, want %q; %+v", notes, tc.notes, got)
			}
		})
	}
}

// A trigger with times 1 fires once, even if several links match at the same moment.
func TestTrigger_CountsExactlyOverLinks(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	const links, each = 8, 50
	var clients []*peer
	for i := range links {
		ln := listener(t)
		client, server := pair(t, f.link(Proxy{Name: fmt.Sprint("l", i), Upstream: ln.Addr().String(), Protocol: ProtocolMsgpackRPC}), ln)
		go func() { _, _ = io.Copy(io.Discard, server) }()
		clients = append(clients, client)
	}
	f.on(Trigger{Name: "once", When: When{Targets: AllLinks(), Nth: 100}, Do: note("once-$n")})
	f.on(Trigger{Name: "ten", When: When{Targets: AllLinks(), Nth: 100}, Phase: trigger.After, Times: 10, Do: note("ten-$n")})
	var wg sync.WaitGroup
	for _, c := range clients {
		wg.Go(func() {
			for range each {
				_, _ = c.Write(request(1, "M", 0))
			}
		})
	}
	wg.Wait()
	f.fired("once", links*each, 1)
	f.fired("ten", links*each, 10)
	if n := len(strings.Fields(f.notes())); n != 11 {
		t.Errorf("%d changes made, want 11: %s", n, f.notes())
	}
}

func TestTrigger_Delay(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, AfterMS: 80, Do: cutPair("cut", 0)})
	start := time.Now()
	f.call("M", 1)
	f.arrives("M", 1)
	f.awaitMetric(1, "chaosproxy_faults_active", "fault=black_hole", "link=n1->n2")
	if took := time.Since(start); took < 80*time.Millisecond {
		t.Errorf("cut after %v", took)
	}
	if got := f.fired("t", 1, 1); got.Waiting != 0 {
		t.Errorf("%+v", got)
	}
}

// Waiting firings end with their trigger, and with the server.
func TestTrigger_RemovalEndsWhatWaits(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	slow := Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Times: -1, AfterMS: maxTriggerDelayMS, Do: note("late-$n")}
	soon := slow
	soon.Name, soon.AfterMS = "soon", 30
	for _, remove := range []func() error{
		func() error { return errors.Join(f.try(RemoveTrigger{"t"}), f.try(RemoveTrigger{"soon"})) },
		func() error { return f.try(Reset{}) },
		func() error { return nil },
	} {
		f.on(slow)
		f.on(soon)
		f.call("M", 1)
		f.arrives("M", 1)
		if got := f.fired("t", 1, 0); got.Waiting != 1 {
			t.Errorf("waiting: %+v", got)
		}
		must(t, remove())
	}
	f.await(func() bool { return f.notes() == "late-1" }, "the last trigger did not fire")
	if f.metric("chaosproxy_trigger_matches_total", "trigger=t") != 1 {
		t.Error("a trigger added again does not begin at 0")
	}
}

// A lost message does not count for a trigger of phase after.
func TestTrigger_AfterIsForForwardedMessagesAlone(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: OnLinks("n1->n2"), Method: "M"}, Phase: trigger.After, Times: -1, Do: note("w$n")})
	_, err := Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Drop}})
	must(t, err)
	f.call("M", 1)
	f.awaitMetric(1, "chaosproxy_frames_affected_total", "action=drop", "kind=request", "link=n1->n2")
	_, err = Do(f.ctx, f, RemoveFault{Name: "drop_request"})
	must(t, err)
	f.partition(Partition{Groups: [][]string{{"n1"}, {"n2"}}})
	f.call("M", 2)
	f.awaitMetric(1, "chaosproxy_frames_affected_total", "action=black_hole", "kind=request", "link=n1->n2")
	f.heal()
	_, err = Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Delay, DelayMS: 30}})
	must(t, err)
	f.call("M", 3)
	f.arrives("M", 3)
	f.fired("t", 1, 1)
	must(t, f.try(RemoveTrigger{"t"}))
	if f.metric("chaosproxy_trigger_matches_total", "trigger=t") != -1 {
		t.Error("a trigger that is gone has series")
	}
}

// A frame in slices counts as forwarded after its last slice.
func TestTrigger_AfterTheLastSlice(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.toxic("n1->n2", toxic.Bandwidth, "upstream", `{"rate": 1}`) // 100 bytes each 100 ms
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Phase: trigger.After, Do: Changes{ResetConnections{Links: []string{"$link"}}}})
	f.client.send(append(append([]byte("\x94\x00\x01\xa1M\x91\xc4\xff"), make([]byte, 255)...), request(2, "N", 0)...))
	if in := f.server.frame(); len(in.Raw) != 263 {
		t.Errorf("%d bytes arrived, want 263", len(in.Raw))
	}
	f.server.expectReset()
	f.fired("t", 1, 1)
}

// One trigger holds messages, and another one releases them.
func TestTrigger_HoldUntilAnotherMessage(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	hold := fault.Fault{Name: "late", Type: fault.Hold, Method: "M"}
	f.on(Trigger{Name: "hold", When: When{Targets: OnLinks("n1->n2"), Method: "M", Nth: 2}, Do: Changes{AddFault{OnLinks("$link"), hold}}})
	f.on(Trigger{Name: "go", When: When{Targets: OnLinks("n2->n1"), Method: "Go"}, Phase: trigger.After, Do: Changes{Release{Name: "late"}}})
	f.client.sendNumbered("M", 1, 4)
	f.server.expectNumbered(1)
	f.awaitMetric(3, "chaosproxy_faults_matched_total", "fault=hold", "link=n1->n2")
	f.server.silent()
	f.back.send(request(1, "Go", 0))
	f.backEnd.frame()
	f.server.expectNumbered(2, 3, 4)
	f.fired("hold", 4, 1)
	f.fired("go", 1, 1)
}

// Held messages count for a trigger of phase after when they are sent. Copies never count.
func TestTrigger_AfterAHoldAndWithoutCopies(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Phase: trigger.After, Times: -1, Do: note("w$n")})
	f.fault(fault.Fault{Name: "late", Type: fault.Hold, Method: "M"})
	f.fault(fault.Fault{Name: "twice", Type: fault.Duplicate, Method: "M"})
	f.client.sendNumbered("M", 1, 2)
	f.awaitMetric(2, "chaosproxy_faults_matched_total", "fault=hold", "link=n1->n2")
	f.fired("t", 0, 0)
	_, err := f.Apply(f.ctx, Release{Name: "late"})
	must(t, err)
	f.server.expectNumbered(1, 1, 2, 2)
	f.fired("t", 2, 2)
}
