package http2_test

import (
	"bytes"
	"strings"
	"testing"

	frames "golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/http2"
	"whitewater/internal/network/request/parsertest"
)

const charge = `{"query":"mutation Charge { charge }"}`

// headers takes names and values in turn.
func headers(stream uint32, isLast bool, fields ...string) string {
	var block, frame bytes.Buffer
	for i := 0; i < len(fields); i += 2 {
		hpack.NewEncoder(&block).WriteField(hpack.HeaderField{Name: fields[i], Value: fields[i+1], Sensitive: true})
	}
	frames.NewFramer(&frame, nil).WriteHeaders(frames.HeadersFrameParam{StreamID: stream, BlockFragment: block.Bytes(), EndStream: isLast, EndHeaders: true})
	return frame.String()
}

func post(stream uint32, path, contentType string) string {
	return headers(stream, false, ":method", "POST", ":path", path, "content-type", contentType)
}

func paddedData(stream uint32, text string) string {
	var frame bytes.Buffer
	frames.NewFramer(&frame, nil).WriteDataPadded(stream, false, []byte(text), make([]byte, 3))
	return frame.String()
}

func TestParser_NamesOperationsOfInterleavedStreams(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	w.Send(parsertest.Caller, frames.ClientPreface+post(1, "/g", "application/json")+post(3, "/early", "application/json"))
	w.Send(parsertest.Caller, paddedData(1, charge[:9])+paddedData(3, charge[:9]))
	w.Send(parsertest.Callee, headers(1, false, ":status", "100")+headers(3, true, ":status", "401"))
	moments := w.Send(parsertest.Caller, paddedData(1, charge[9:]))
	if len(moments) != 1 || moments[0].Reply {
		t.Errorf("the moments are %+v", moments)
	}
	w.Send(parsertest.Callee, headers(1, true, ":status", "200"))
	w.Want(t, "POST /g mutation Charge: ok 200", "POST /early: error 401")
}

func TestParser_Refusals(t *testing.T) {
	for _, c := range []struct {
		contentType string
		action      request.Action
		want        string
	}{
		{"image/png", request.Refuse, "POST /shop.pay/Charge: error 503"},
		{"image/png", request.Throttle, "POST /shop.pay/Charge: error 429"},
		{"application/grpc", request.Refuse, "shop.pay/Charge: error grpc 14"},
		{"application/grpc", request.Throttle, "shop.pay/Charge: error grpc 8"},
		{"application/grpc", request.Abort, "shop.pay/Charge: open"},
	} {
		w := parsertest.NewNetwork().Dial()
		moments := w.Send(parsertest.Caller, frames.ClientPreface+post(1, "/shop.pay/Charge", c.contentType))
		reply := moments[0].Answer(c.action).Reply
		w.Send(parsertest.Callee, reply)
		w.Want(t, c.want)
		if strings.HasSuffix(c.want, "429") && !strings.Contains(reply, headers(1, true, ":status", "429", "retry-after", "1")) {
			t.Errorf("%q does not say when to try again", reply)
		}
	}
}

func TestRefusal_DisownsOnlyStreamsThatTheServerLacks(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	defer w.Records()
	w.Send(parsertest.Caller, frames.ClientPreface+post(1, "/g", "application/json")+post(3, "/served", "image/png"))
	w.Send(parsertest.Callee, headers(3, true, ":status", "200"))
	moments := w.Send(parsertest.Caller, paddedData(1, charge)+post(5, "/withheld", "image/png")+post(7, "/withheld", "image/png"))
	for i, last := range []uint32{3, 5, 7} {
		var want strings.Builder
		frames.NewFramer(&want, nil).WriteGoAway(last, frames.ErrCodeNo, nil)
		if got := moments[i].Answer(request.Refuse).Reply; !strings.HasSuffix(got, want.String()) {
			t.Errorf("%s: %q does not end with a GOAWAY at stream %d", moments[i].Name, got, last)
		}
	}
}

func TestProtocol_Purpose(t *testing.T) {
	for name, want := range map[string]request.Purpose{
		"shop.Pay/GetPrice":           {},
		"etcdserverpb.KV/Range":       {},
		"POST /g query Price":         {},
		"grpc.health.v1.Health/Check": {Prepares: true},
		"shop.Pay/Charge":             {MayWrite: true},
		"shop.Pay/GetOrCreateCart":    {MayWrite: true},
		"shop.Pay/Listen":             {MayWrite: true},
		"etcdserverpb.KV/DeleteRange": {MayWrite: true, Removes: true},
	} {
		if got := (http2.Protocol{}).Purpose(name); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func FuzzParser(f *testing.F) {
	f.Add(frames.ClientPreface+post(1, "/g", "application/json")+paddedData(1, charge), headers(1, false, ":status", "200")+paddedData(1, "{}"))
	f.Add(frames.ClientPreface+post(1, "/a.B/C", "application/grpc"), headers(1, true, "grpc-status", "5"))
	parsertest.Fuzz(f, http2.Protocol{})
}
