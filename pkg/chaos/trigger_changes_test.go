package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/chaos/trigger"
	"whitewater/pkg/wire"
)

// If the changes of a trigger are refused, it reports that, and the message goes on.
func TestTrigger_FailureIsShown(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Times: -1, Do: append(note("w$n"), note("same")...)})
	events := f.events(event.Filter{Kinds: []string{event.Trigger, event.Change}})
	for i := range byte(3) {
		f.call("M", i)
		f.arrives("M", i)
	}
	got := f.fired("t", 3, 3)
	if got.Failed != 2 || !strings.Contains(got.LastError, "watch already exists (change 2 of 2; none was made)") {
		t.Errorf("shown: %+v", got)
	}
	if notes := f.notes(); notes != "w1 same" {
		t.Errorf("made: %q", notes)
	}
	if !strings.Contains(f.log.String(), "its changes were rejected") {
		t.Error("not logged")
	}
	var step ChangeDetail
	events.expect(event.Change, &step)
	if step.Cause != "trigger t" || len(step.Changes) != 2 {
		t.Errorf("step: %+v", step)
	}
	var first, second event.TriggerDetail
	e := events.expect(event.Trigger, &first)
	events.expect(event.Trigger, &second)
	if want := (event.TriggerDetail{Trigger: "t", N: 1, Phase: trigger.Before, Kind: match.Request, Method: "M"}); first != want || e.Link != "n1->n2" || e.Connection != 1 {
		t.Errorf("event: %+v %+v, want %+v", e, first, want)
	}
	if second.N != 2 || !strings.Contains(second.Error, "watch already exists") {
		t.Errorf("event: %+v", second)
	}
}

func TestTrigger_Words(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	inner := Trigger{Name: "inner of $link", When: When{Targets: OnLinks("$reverse"), Match: `$env["x"] == nil`}, Do: note("inner $source $n")}
	f.on(Trigger{Name: "t", When: When{Targets: OnLinks("n1->n2")}, Do: append(note("$source/$target $link $reverse $n$n1"), AddTrigger(inner))})
	f.call("M", 1)
	f.arrives("M", 1)
	f.back.send(request(1, "M", 0))
	f.backEnd.frame()
	if notes := f.notes(); notes != "n1/n2 n1->n2 n2->n1 111 inner n2 1" {
		t.Errorf("%q", notes)
	}
	all, err := f.Triggers(f.ctx)
	must(t, err)
	if len(all) != 2 || all[1].Name != "inner of n1->n2" || all[1].Links[0] != "n2->n1" || all[1].Fired != 1 {
		t.Errorf("%+v", all)
	}
}

// A batch that fails adds no trigger. A batch that removes and adds a trigger resets its counts.
func TestTrigger_InABatch(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	tr := Trigger{Name: "t", When: When{Targets: AllLinks()}, Do: note("w")}
	_, err := f.Apply(f.ctx, AddTrigger(tr), Heal{"nothing"})
	if !errors.Is(err, ErrPartitionNotFound) {
		t.Errorf("err = %v", err)
	}
	if _, err := f.Trigger(f.ctx, "t"); !errors.Is(err, ErrTriggerNotFound) {
		t.Errorf("err = %v", err)
	}
	if f.metric("chaosproxy_trigger_fired_total", "trigger=t") != -1 {
		t.Error("a trigger that was not made has series")
	}
	f.on(tr)
	_, err = f.Apply(f.ctx, RemoveTrigger{"t"}, AddTrigger(tr), Heal{"nothing"})
	if !errors.Is(err, ErrPartitionNotFound) {
		t.Errorf("err = %v", err)
	}
	f.call("M", 0)
	f.arrives("M", 0)
	f.fired("t", 1, 1)
	_, err = f.Apply(f.ctx, RemoveTrigger{"t"}, AddTrigger(tr))
	must(t, err)
	f.fired("t", 0, 0)
}

func TestTrigger_Refusals(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.link(Proxy{Name: "bytes", Upstream: "127.0.0.1:0"})
	f.link(Proxy{Name: "nodeless", Upstream: "127.0.0.1:0", Protocol: ProtocolMsgpackRPC})
	f.on(Trigger{Name: "taken", When: When{Targets: AllLinks()}, Do: note("w")})
	f.refuses("/triggers", map[string]string{
		`{}`:           `missing required field: name`,
		`{"name":"t"}`: `missing required field: do`,
		`{"name":"taken","when":{"all":true},"do":[{"heal_all":{}}]}`:                                                            `trigger already exists`,
		`{"name":"t","when":{},"do":[{"heal_all":{}}]}`:                                                                          `give one of "links"`,
		`{"name":"t","when":{"links":["x"]},"do":[{"heal_all":{}}]}`:                                                             `proxy not found: x`,
		`{"name":"t","when":{"links":["bytes"]},"do":[{"heal_all":{}}]}`:                                                         `carries bytes`,
		`{"name":"t","when":{"all":true,"colour":"red"},"do":[{"heal_all":{}}]}`:                                                 `unknown field "colour"`,
		`{"name":"t","when":{"all":true,"kind":"push"},"do":[{"heal_all":{}}]}`:                                                  `kind "push"`,
		`{"name":"t","when":{"all":true,"match":"Term >"},"do":[{"heal_all":{}}]}`:                                               `match: expression "Term >", character 6`,
		`{"name":"t","when":{"all":true,"request":"PreVote"},"do":[{"heal_all":{}}]}`:                                            `request: only with kind "response"`,
		`{"name":"t","when":{"all":true,"kind":"response","request":"1"},"do":[{"heal_all":{}}]}`:                                `request: expression "1"`,
		`{"name":"t","when":{"all":true},"phase":"during","do":[{"heal_all":{}}]}`:                                               `phase "during"`,
		`{"name":"t","when":{"all":true},"times":-2,"do":[{"heal_all":{}}]}`:                                                     `times -2`,
		`{"name":"t","when":{"all":true},"after_ms":-1,"do":[{"heal_all":{}}]}`:                                                  `after_ms -1`,
		`{"name":"t","when":{"all":true},"do":[{"heal_all":{}},{}]}`:                                                             `exactly one field`,
		`{"name":"t","when":{"all":true},"do":[{"explode":{}}]}`:                                                                 `unknown change "explode": use one of create, `,
		`{"name":"t","when":{"all":true},"do":[{"heal":{"name":"$sorce"}}]}`:                                                     `unknown placeholder $sorce`,
		`{"name":"t","when":{"all":true},"do":[{"heal":{"name":"$source"}}]}`:                                                    `$source has no value for link "nodeless"`,
		`{"name":"t","when":{"links":["nodeless"]},"do":[{"heal":{"name":"$reverse"}}]}`:                                         `no link leads from its target`,
		`{"name":"t","when":{"all":true},"do":[{"partition":{"groups":[["a"],["b"]]}}]}`:                                         `missing required field: name`,
		`{"name":"t","when":{"all":true},"do":[{"heal_all":{}},{"add_fault":{"all":true,"fault":{"type":"hodl"}}}]}`:             `type "hodl": must be one of`,
		`{"name":"t","when":{"all":true},"do":[{"add_fault":{"all":true,"fault":{"type":"delay"}}}]}`:                            `missing required field: delay_ms`,
		`{"name":"t","when":{"all":true},"do":[{"add_fault":{"fault":{"type":"drop"}}}]}`:                                        `give one of "links"`,
		`{"name":"t","when":{"all":true},"do":[{"add_fault":{"links":["$link"],"fault":{"type":"drop","match":"Term > $n)"}}}]}`: `match: expression "Term > 1)"`,
		`{"name":"t","when":{"all":true},"do":[{"add_toxic":{"link":"$link","toxic":{"type":"latncy"}}}]}`:                       `invalid toxic type`,
		`{"name":"t","when":{"all":true},"do":[{"add_preset":{"all":true,"name":"wlan"}}]}`:                                      `preset not found: "wlan"; there are flaky-wifi`,
		`{"name":"t","when":{"all":true},"do":[{"add_watch":{"name":"w","match":"Term >"}}]}`:                                    `match: expression`,
		`{"name":"t","when":{"all":true},"do":[{"release":{"name":"h","count":-1}}]}`:                                            `count -1`,
		`{"name":"t","when":{"all":true},"do":[{"reset_connections":{}}]}`:                                                       `give one of "links"`,
		`{"name":"t","when":{"all":true},"do":[{"create":{"name":"l"}}]}`:                                                        `missing required field: upstream`,
		`{"name":"t","when":{"all":true},"do":[{"heal_all":{}}]} {"name":"u"}`:                                                   `more after the first JSON value`,
		`{"name":"t","when":{"all":true},"do":[{"add_trigger":{"name":"u","when":{"all":true}}}]}`:                               `missing required field: do`,
		`{"name":"t","when":{"all":true},"do":[` + strings.Repeat(`{"heal_all":{}},`, 64) + `{"heal_all":{}}]}`:                  `at most 64 changes`,
	})
	if err := f.try(RemoveTrigger{"t"}); !errors.Is(err, ErrTriggerNotFound) {
		t.Errorf("err = %v", err)
	}
}

// A trigger can remove itself, by name or with a reset.
func TestTrigger_EndsItself(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	for _, do := range []Change{RemoveTrigger{"t"}, Reset{}} {
		for _, phase := range []string{trigger.Before, trigger.After} {
			for _, delay := range []float64{0, 1} {
				f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Phase: phase, AfterMS: delay, Times: -1, Do: Changes{do}})
				f.call("M", 1)
				f.arrives("M", 1)
				f.await(func() bool {
					_, err := f.Trigger(f.ctx, "t")
					return errors.Is(err, ErrTriggerNotFound)
				}, "the trigger stays")
			}
		}
	}
}

// A removed trigger does not fire for messages that it has seen and that still wait.
func TestTrigger_GoneBeforeItsMessage(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Method: "M"}, Phase: trigger.After, Times: -1, Do: note("w$n")})
	f.fault(fault.Fault{Name: "late", Type: fault.Hold})
	f.call("M", 1)
	f.awaitMetric(1, "chaosproxy_faults_matched_total", "fault=hold", "link=n1->n2")
	_, err := f.Apply(f.ctx, RemoveTrigger{"t"}, RemoveFault{Name: "late"})
	must(t, err)
	f.arrives("M", 1)
	f.call("M", 2)
	f.arrives("M", 2)
	if notes := f.notes(); notes != "" {
		t.Errorf("fired: %s", notes)
	}
}

// A fault that a trigger adds before a request counts that request as its first.
func TestTrigger_TheMessageIsTheNewFaultsFirst(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	first := fault.Fault{Name: "first", Type: fault.Drop, Method: "M", Nth: 1}
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Match: "len(Entries) == 2"}, Do: Changes{AddFault{AllLinks(), first}}})
	f.client.sendNumbered("M", 1, 3)
	f.server.expectNumbered(1, 3)
}

// The reply itself is held.
func TestTrigger_HoldsTheReply(t *testing.T) {
	t.Parallel()
	f := newTriggerFixture(t)
	late := fault.Fault{Name: "late", Type: fault.Hold, Kind: match.Response}
	f.on(Trigger{Name: "t", When: When{Targets: AllLinks(), Kind: match.Response, Method: "M", Match: "Success"}, Do: Changes{AddFault{OnLinks("$link"), late}}})
	one := f.ask("M", nil)
	f.reply(one, map[string]any{"Success": true})
	f.fired("t", 1, 1)
	f.client.silent()
	_, err := f.Apply(f.ctx, Release{Name: "late"})
	must(t, err)
	f.client.frame()
}

// The commands in docs/proxy/message-faults.md work.
func TestTrigger_PageExamples(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/proxy/message-faults.md")
	must(t, err)
	f := nodesFixture(t, "n1", "n2", "n3")
	var added []string
	for _, m := range regexp.MustCompile(`(?s)curl http://127.0.0.1:8474(/[a-z]+) -d '(.*?)'\n`).FindAllStringSubmatch(string(page), -1) {
		res, err := http.Post(f.url+m[1], "application/json", strings.NewReader(m[2]))
		must(t, err)
		var made struct {
			Error
			Name string
		}
		must(t, json.NewDecoder(res.Body).Decode(&made))
		must(t, res.Body.Close())
		if res.StatusCode != http.StatusCreated {
			t.Errorf("%s\n  answers %d %s", m[2], res.StatusCode, made.Text)
		}
		added = append(added, made.Name)
	}
	if got := strings.Join(added, " "); got != "granted third hold go" {
		t.Errorf("added: %s", got)
	}
}

// Triggers are added and removed while they fire, and their changes are undone. Afterwards calls work.
func TestTrigger_ComeAndGoUnderTraffic(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	stop := make(chan struct{})
	var clients []*wire.Client
	var wg sync.WaitGroup
	for _, nodes := range [][2]string{{"a", "b"}, {"b", "a"}} {
		ln := listener(t)
		addr := f.link(Proxy{Name: nodes[0] + "->" + nodes[1], Upstream: ln.Addr().String(), Protocol: ProtocolMsgpackRPC, Source: nodes[0], Target: nodes[1]})
		client := throughLink(t, addr, ln)
		clients = append(clients, client)
		for range 3 {
			wg.Go(func() {
				for i := 0; ; i++ {
					select {
					case <-stop:
						return
					default:
					}
					ctx, cancel := context.WithTimeout(t.Context(), 5*time.Millisecond)
					_ = say(ctx, client, "x", i%3000) // some are lost
					cancel()
				}
			})
		}
	}
	does := Changes{
		Partition{Name: "p-$n", Groups: [][]string{{"$source"}, {"$target"}}, DurationMS: 2},
		ResetConnections{Links: []string{"$reverse"}},
		ResetConnections{Links: []string{"$link"}},
		AddFault{OnLinks("$link"), fault.Fault{Name: "f-$n", Type: fault.Hold, Kind: match.Response, DurationMS: 2}},
		AddToxic{"$reverse", Toxic{Name: "t-$n", Type: toxic.Latency, DurationMS: 2, Attributes: json.RawMessage(`{"latency":1}`)}},
	}
	for round := range 12 { // each mixture twice
		for i, do := range does {
			tr := Trigger{
				Name: fmt.Sprint("t", i), When: When{Targets: AllLinks(), Kind: []string{match.Request, match.Response}[(i+round)%2], Match: "len(Payload) >= 0"},
				Phase: []string{trigger.Before, trigger.After}[round%2], AfterMS: float64(round % 3), Times: -1, Do: Changes{do},
			}
			_, err := Do(f.ctx, f, AddTrigger(tr))
			must(t, err)
		}
		f.await(func() bool {
			all, err := f.Triggers(f.ctx)
			must(t, err)
			return slices.ContainsFunc(all, func(t Trigger) bool { return t.Fired > 3 })
		}, "no trigger fires")
		must(t, f.try(Reset{}))
	}
	close(stop)
	wg.Wait()
	for _, client := range clients {
		f.await(func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), patience/10)
			defer cancel()
			return say(ctx, client, "after", 1) == nil // the connection may just have been reset
		}, "no call gets through")
	}
	if all, err := f.Triggers(f.ctx); err != nil || len(all) > 0 {
		t.Errorf("left: %v %v", all, err)
	}
}

// The time to read triggers within triggers does not grow exponentially.
func TestTrigger_Nested(t *testing.T) {
	f := newTriggerFixture(t)
	f.on(Trigger{Name: "outer", When: When{Targets: AllLinks()}, Do: Changes{AddTrigger{ // $n is the outer one's
		Name: "inner", When: When{Targets: OnLinks("$link"), Match: "len(Entries) > $n"}, Do: note("w"),
	}}})
	nested := func(depth int) string {
		const head = `{"name":"t","when":{"links":["n1->n2"]},"do":[`
		return strings.Repeat(head+`{"add_trigger":`, depth) + head + `{"heal_all":{}}]}` + strings.Repeat(`}]}`, depth)
	}
	for depth, want := range map[int]string{15: "", 30: "nested more than 64 deep", 3000: "nested more than 64 deep"} {
		res, err := http.Post(f.url+"/triggers", "application/json", strings.NewReader(nested(depth)))
		must(t, err)
		var e Error
		must(t, json.NewDecoder(res.Body).Decode(&e))
		must(t, res.Body.Close())
		if (want == "") != (e.Text == "") || !strings.Contains(e.Text, want) {
			t.Errorf("%d deep: %q, want %q", depth, e.Text, want)
		}
	}
	if n := nesting([]byte(`{"a\\":"[[\"{","b":[{}]}`)); n != 3 {
		t.Errorf("nesting %d, want 3", n)
	}
}
