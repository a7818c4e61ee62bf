package http1_test

import (
	"bufio"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/http1"
	"whitewater/internal/network/request/parsertest"
	"whitewater/internal/network/request/trap"
)

const (
	charge = `{"query":"mutation Charge { charge }"}`
	ok     = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
)

func head(header string) string { return "POST /graphql HTTP/1.1\r\n" + header + "\r\n\r\n" }

var sized = fmt.Sprint("Content-Length: ", len(charge))

func TestParser_NamesAnOperationAtItsLastSegment(t *testing.T) {
	for _, parts := range [][]string{
		{head(sized) + charge},
		{head(sized), charge[:9], charge[9:]},
		{head("Transfer-Encoding: chunked\r\nContent-Type: application/json"), fmt.Sprintf("%x\r\n%s\r\n", len(charge), charge)},
	} {
		w := parsertest.NewNetwork().Dial()
		var moments []request.Moment
		for _, part := range parts {
			moments = w.Send(parsertest.Caller, part)
		}
		if len(moments) != 1 || moments[0].Answer(request.Refuse).Reply == "" {
			t.Errorf("%q: the moments are %+v", parts, moments)
		}
		w.Send(parsertest.Callee, ok)
		w.Want(t, "POST /graphql mutation Charge: ok 200")
	}
}

func TestParser_KnowsTheErrorsOfARareOperationOnAnOldConnection(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	refund := strings.Replace(charge, "Charge", "Refund", 1)
	for _, body := range append(slices.Repeat([]string{charge}, 300), refund) {
		w.Send(parsertest.Caller, head(sized)+body)
		w.Send(parsertest.Callee, ok)
	}
	records := w.Records()
	first, last := records[0], records[len(records)-1]
	if len(first.Allows) == 0 || !slices.Equal(last.Allows, first.Allows) {
		t.Errorf("%s allows %v, and %s allows %v", first.Name, first.Allows, last.Name, last.Allows)
	}
}

func TestParser_RecordsARequestWithoutItsBody(t *testing.T) {
	for _, header := range []string{sized, "Content-Length: 2", "Transfer-Encoding: chunked", sized + "\r\nContent-Type: image/png"} {
		w := parsertest.NewNetwork().Dial()
		w.Send(parsertest.Caller, head(header))
		w.Want(t, "POST /graphql: open")
	}
}

func TestParser_RulesMeetARequestOnce(t *testing.T) {
	const refund = `{"query":"mutation Refund { refund }"}`
	segments := []string{head(sized), charge, head(sized), refund, head(sized) + charge}
	for _, c := range []struct {
		rule trap.Rule
		want int // the segment
	}{
		{trap.Rule{Name: "POST /graphql"}, 0},
		{trap.Rule{Name: "POST /graphql", Nth: 2}, 2},
		{trap.Rule{Nth: 3}, 4},
		{trap.Rule{Name: "POST /graphql mutation Charge"}, 1},
		{trap.Rule{Name: "* Charge", Nth: 2}, 4},
		{trap.Rule{New: true}, 3},
	} {
		var set trap.Trap
		w := parsertest.NewNetwork().Dial()
		set.Offer(w.Send(parsertest.Caller, head(sized)+charge)[0])
		c.rule.From = []string{"api"}
		c.rule.To = []string{"db"}
		c.rule.Then = request.Lose
		set.Arm([]trap.Rule{c.rule})
		got := slices.IndexFunc(segments, func(segment string) bool {
			return slices.ContainsFunc(w.Send(parsertest.Caller, segment), func(m request.Moment) bool { return set.Offer(m) != nil })
		})
		if got != c.want {
			t.Errorf("%+v strikes at segment %d, want %d", c.rule, got, c.want)
		}
		w.Records()
	}
}

func TestParser_Continue(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	w.Send(parsertest.Caller, head(sized+"\r\nExpect: 100-continue"))
	w.Send(parsertest.Callee, "HTTP/1.1 100 Continue\r\n\r\n")
	w.Send(parsertest.Caller, charge)
	w.Send(parsertest.Callee, ok)
	w.Want(t, "POST /graphql mutation Charge: ok 200")
}

func TestParser_ReplyBeforeTheBody(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	w.Send(parsertest.Caller, head(sized))
	w.Send(parsertest.Callee, "HTTP/1.1 401 No\r\nContent-Length: 0\r\n\r\n")
	w.Send(parsertest.Caller, charge+head(sized)+charge)
	w.Send(parsertest.Callee, ok)
	w.Want(t, "POST /graphql: error 401", "POST /graphql mutation Charge: ok 200")
}

func TestParser_Refusals(t *testing.T) {
	w := parsertest.NewNetwork().Dial()
	defer w.Records()
	moments := w.Send(parsertest.Caller, strings.Repeat("GET / HTTP/1.1\r\n\r\n", 2))
	for action, want := range map[request.Action]string{request.Refuse: "503 ", request.Throttle: "429 1"} {
		r, err := http.ReadResponse(bufio.NewReader(strings.NewReader(moments[0].Answer(action).Reply)), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.StatusCode, " ", r.Header.Get("Retry-After")); got != want || !r.Close {
			t.Errorf("%s: got %+v", action, r)
		}
	}
	if moments[0].Answer(request.Abort).Reply != "" || moments[1].Answer(request.Refuse).Reply != "" {
		t.Error("it offers an error that no server could send")
	}
}

func TestProtocol_Begins(t *testing.T) {
	for first, want := range map[string]bool{
		"GET /a HTTP/1.1\r\nHost": true, "OPTIONS * HTTP/1.0\r\n": true, "GET http://a/ HTTP/1.1\r\n": true, "PO": true, "GET /a HTTP/1": true,
		"CONNECT {\"verbose\":false}\r\n": false, "CONNECT\naccept-version:1.2\n": false, "get /a\r\n": false, "GET /a\r\n": false,
		"EHLO httpd\r\n": false, "OPTIONS * RTSP/1.0\r\n": false, "OPTIONS * RTSP/1.0": false, "INVITE sip:a@b SIP/2.0\r\n": false,
	} {
		if (http1.Protocol{}).Begins([]byte(first), true) != want {
			t.Errorf("%q: want %v", first, want)
		}
	}
}

func TestProtocol_Purpose(t *testing.T) {
	for name, want := range map[string]bool{
		"GET /a": false, "POST /g query Price": false, "GET /g persisted Cart": false,
		"POST /a": true, "GET /g mutation Charge": true, "POST /g persisted Cart": true, "POST /rpc query": true, "POST /rpc query + send": true,
	} {
		if (http1.Protocol{}).Purpose(name).MayWrite != want {
			t.Errorf("%s: want %v", name, want)
		}
	}
}

func FuzzParser(f *testing.F) {
	f.Add(head(sized)+charge, ok)
	f.Add(head("Content-Length: 99")+`[{"jsonrpc":"2.0","method":"a"},{"query":"fragment F on Q{a(b:\"\")}{...F}"}]`, "HTTP/1.1 100 Continue\r\n\r\n"+ok)
	f.Add("GET /?query=query(){a:b} HTTP/1.1\r\n\r\n", "HTTP/1.1 101 Go\r\n\r\n")
	parsertest.Fuzz(f, http1.Protocol{})
}
