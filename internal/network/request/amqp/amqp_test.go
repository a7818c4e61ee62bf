package amqp_test

import (
	"encoding/binary"
	"slices"
	"strconv"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/amqp"
	"whitewater/internal/network/request/parsertest"
	"whitewater/internal/network/request/protocols"
)

const (
	client = parsertest.Caller
	broker = parsertest.Callee

	greeting = "AMQP\x00\x00\x09\x01"
	reserved = uint16(0)
)

// frame encodes a string as one with its length, and bytes as they are.
func frame(kind byte, channel uint16, fields ...any) string {
	var payload []byte
	for _, field := range fields {
		if text, isText := field.(string); isText {
			field = append([]byte{byte(len(text))}, text...)
		}
		payload, _ = binary.Append(payload, binary.BigEndian, field)
	}
	head := binary.BigEndian.AppendUint16([]byte{kind}, channel)
	return string(binary.BigEndian.AppendUint32(head, uint32(len(payload)))) + string(payload) + "\xce"
}

func method(channel, class, number uint16, fields ...any) string {
	return frame(1, channel, append([]any{class, number}, fields...)...)
}

func content(channel uint16, body string) string {
	return frame(2, channel, uint16(60), reserved, uint64(len(body)), uint16(0)) + frame(3, channel, []byte(body))
}

func publish(channel uint16, exchange, key string) string {
	return method(channel, 60, 40, reserved, exchange, key, false) + content(channel, "order-123456")
}

func deliver(consumer string, tag uint64) string {
	return method(1, 60, 60, consumer, tag, false, "", "any") + content(1, "order-654321")
}

func ack(tag uint64, multiple bool) string { return method(1, 60, 80, tag, multiple) }

func loggedIn() *parsertest.Wire {
	w := parsertest.NewNetwork().Dial()
	w.Send(client, greeting)
	w.Send(broker, method(0, 10, 10))
	w.Send(client, method(0, 10, 11, uint32(0), "PLAIN", uint32(17), []byte("\x00guest\x00pass-99999")))
	w.Send(broker, method(0, 10, 41, ""))
	return w
}

func consuming() *parsertest.Wire {
	w := loggedIn()
	w.Send(client, method(1, 60, 20, reserved, "jobs", "", byte(0)))
	w.Send(broker, method(1, 60, 21, "one"))
	return w
}

func TestParser_AcknowledgementsNameTheirQueues(t *testing.T) {
	w := consuming()
	w.Send(client, method(1, 60, 20, reserved, "amq.gen-abc", "two", byte(8)))
	w.Send(broker, deliver("one", 1)+frame(8, 0)+deliver("two", 2)+deliver("one", 3))
	w.Send(client, ack(2, false)+method(1, 60, 90, uint64(1), true)+method(1, 60, 120, uint64(0), true))
	w.Send(broker, method(1, 60, 30, "one", true))
	w.Want(t, "login: ok", "basic.consume jobs: ok", "basic.consume amq.gen-{} (no wait): ok",
		"basic.deliver jobs: ok", "basic.deliver amq.gen-{}: ok", "basic.deliver jobs: ok",
		"basic.ack amq.gen-{}: ok", "basic.reject jobs (requeue): ok", "basic.nack jobs: ok", "basic.cancel jobs (by server): ok")
	for _, r := range w.Records() {
		if p := protocols.Purpose(r.Kind); r.Lone != (p.OneWay || p.ByServer) {
			t.Errorf("%s is lone: %v, but has the purpose %+v", r.Name, r.Lone, p)
		}
	}
}

func TestParser_AFaultFitsBetweenAPublishAndAnAck(t *testing.T) {
	w := consuming()
	delivered := w.Send(broker, deliver("one", 1))
	if len(delivered) != 1 || !delivered[0].Reply {
		t.Errorf("the moments of a delivery: %+v", delivered)
	}
	result := publish(1, "", "results")
	sent := w.Send(client, result+ack(1, false))
	if len(sent) != 2 || sent[0].Reply || sent[1].Reply || sent[1].Name != "basic.ack jobs" {
		t.Fatalf("the moments of a publish and an ack: %+v", sent)
	}
	if offset := sent[1].Offset; offset != len(result) {
		t.Errorf("the ack begins at %d, not at %d", offset, len(result))
	}
	tally := request.NewTally()
	for _, r := range w.Records() {
		tally.Add(r)
		if carries := len(request.ValuesOf(&r).Asked) > 0; carries != (r.Name == "basic.publish results") {
			t.Errorf("%s carries an identifier: %v", r.Name, carries)
		}
	}
	for _, total := range tally.Summary().Totals {
		if total.Timeline.Others != 1 {
			t.Errorf("%s counts as %+v", total.Name, total.Timeline)
		}
	}
}

func TestParser_KeepsTheNamesOfTurns(t *testing.T) {
	w := consuming()
	moments := slices.Concat(w.Send(client, ack(1, false)), w.Send(client, publish(1, "", "results")), w.Send(broker, deliver("one", 2)))
	const turn = "turn under 32 bytes"
	for i, want := range []string{turn, "", turn} {
		if got := strings.Join(moments[i].Formerly.All(), ", "); got != want {
			t.Errorf("%s was formerly %q, want %q", moments[i].Name, got, want)
		}
	}
}

func TestParser_Confirms(t *testing.T) {
	w := loggedIn()
	w.Send(client, method(1, 85, 10, false))
	w.Send(broker, method(1, 85, 11))
	w.Send(client, strings.Repeat(publish(1, "shop", "order.4711.0815.paid"), 4)+publish(2, "all", ""))
	w.Send(broker, method(1, 60, 120, uint64(2), false))
	if moments := w.Send(broker, ack(3, true)); len(moments) != 2 {
		t.Errorf("the moments of a confirm of two: %+v", moments)
	}
	const name = "basic.publish shop/order.{}.paid (confirmed): "
	w.Want(t, "login: ok", "confirm.select: ok", name+"ok", name+"error nack", name+"ok", name+"open", "basic.publish all/: ok")
}

func TestParser_Errors(t *testing.T) {
	w := loggedIn()
	get := method(1, 60, 70, reserved, "jobs", false)
	w.Send(client, get)
	w.Send(broker, method(1, 20, 40, uint16(404), "NOT_FOUND"))
	w.Send(client, get)
	w.Send(broker, method(2, 20, 40, uint16(406), "PRECONDITION_FAILED"))
	w.Send(client, method(1, 20, 41)+method(1, 20, 10, "")+get)
	w.Send(broker, method(1, 20, 11)+method(1, 60, 72, ""))
	w.Want(t, "login: ok", "basic.get jobs: error 404", "basic.get jobs: closed 404", "channel.close (by server): error 406",
		"channel.open: ok", "basic.get jobs: ok empty")
}

func TestParser_OnlyWhatTakesAMessageFromItsQueueWrites(t *testing.T) {
	w := consuming()
	w.Send(client, method(1, 60, 20, reserved, "logs", "", byte(2)))
	w.Send(broker, method(1, 60, 21, "two")+deliver("one", 1)+deliver("two", 2))
	w.Send(client, ack(1, false)+method(1, 60, 120, uint64(1), byte(2))+method(1, 60, 90, uint64(1), false))
	var writes []string
	for _, r := range w.Records() {
		p := protocols.Purpose(r.Kind)
		if p.MayWrite {
			writes = append(writes, r.Name)
		}
		if p.Removes != p.MayWrite || p.LogsIn != (r.Name == "login") {
			t.Errorf("%s has the purpose %+v", r.Name, p)
		}
	}
	if want := []string{"basic.deliver logs (no ack)", "basic.ack jobs", "basic.reject jobs"}; !slices.Equal(writes, want) {
		t.Errorf("the writes are %q, want %q", writes, want)
	}
}

func TestParser_APublishOnAClosedChannelFails(t *testing.T) {
	w := loggedIn()
	w.Send(broker, method(1, 20, 40, uint16(404), "NOT_FOUND"))
	w.Send(client, publish(1, "", "jobs"))
	w.Want(t, "login: ok", "channel.close (by server): error 404", "basic.publish jobs: error 404")
}

func TestParser_ForgetsCanceledConsumers(t *testing.T) {
	const moreThanRemembered = 5000
	w := consuming()
	for i := range moreThanRemembered {
		tag := strconv.Itoa(i)
		w.Send(client, method(1, 60, 20, reserved, "other", tag, byte(8))+method(1, 60, 30, tag, false))
		w.Send(broker, method(1, 60, 31, tag))
	}
	w.Send(client, method(1, 60, 20, reserved, "mails", "last", byte(8)))
	if got := w.Send(broker, deliver("last", 1))[0].Name; got != "basic.deliver mails" {
		t.Errorf("the delivery is named %q", got)
	}
}

func TestSigns_AcksThatAreLostTogetherDoNotSpin(t *testing.T) {
	tally := request.NewTally()
	for i := range int64(2 * request.SpinRate) {
		kind := request.Kind{From: "worker", To: "broker", Protocol: "amqp", Name: "basic.ack jobs"}
		tally.Add(request.Record{Kind: kind, Sent: i, Lone: true, Outcome: request.Closed})
	}
	if signs := tally.Summary().Signs; len(signs) > 0 {
		t.Errorf("the signs: %+v", signs)
	}
}

func TestParser_Refusal(t *testing.T) {
	login := parsertest.NewNetwork().Dial().Send(client, greeting)
	if r := login[0].Answer(request.Refuse); r.Reply != "" {
		t.Errorf("before the login: %q", r.Reply)
	}
	w := loggedIn()
	commit := w.Send(client, method(1, 90, 20))
	w.Send(broker, commit[0].Answer(request.Refuse).Reply)
	w.Want(t, "login: ok", "tx.commit: error 320")
	if !slices.ContainsFunc(w.Records(), func(r request.Record) bool { return protocols.Meaning(r) == request.Unavailable }) {
		t.Error("the refusal does not mean that the broker is unavailable")
	}
}

func TestProtocol_TakesNoOther(t *testing.T) {
	parsertest.WantNoForeign(t, amqp.Protocol{})
	if (amqp.Protocol{}).Begins([]byte("AMQP\x00\x01\x00\x00"), true) {
		t.Error("the greeting of AMQP 1.0 was accepted")
	}
}

func FuzzParser(f *testing.F) {
	f.Add(greeting+method(1, 85, 10, false)+publish(1, "a", "b")+ack(1, true), method(0, 10, 41, "")+ack(1, true)+deliver("one", 1))
	f.Add(greeting+method(1, 60, 70, reserved, "jobs", false), method(1, 60, 71, uint64(1))+content(1, "x")+method(0, 10, 50, uint16(320), ""))
	parsertest.Fuzz(f, amqp.Protocol{})
}
