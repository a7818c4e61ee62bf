package httpname

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
)

type names []string

// asker keeps the names of the last request.
type asker struct {
	request.Asker
	request.Pending
	names names
}

func (a *asker) Ask(name string, formerly ...string) request.Pending {
	a.names = append([]string{name}, formerly...)
	return a
}

func (a *asker) Rename(name string) { a.names = append(names{name}, a.names...) }

// ask returns the name of a request, and then its former one. The body comes in parts.
func ask(method, target, body string, part int) (all names, needsBody bool) {
	var a asker
	c := Ask(&a, Head{Method: method, Target: target, ContentType: "application/json", Size: -1})
	for data := range slices.Chunk([]byte(body), part) {
		c.Write(data)
	}
	return a.names, c.NeedsBody()
}

func TestAsk_Paths(t *testing.T) {
	for target, want := range map[string]names{
		"/oauth2/token?code=x":                        {"GET /oauth2/token", "GET /{}/token"},
		"/s3/k8s/oauth2-proxy":                        {"GET /s3/k8s/oauth2-proxy", "GET /{}/{}/{}"},
		"/v1/order17/a3f9/user-42":                    {"GET /v1/{}/{}/{}"},
		"/k3/s3-17":                                   {"GET /{}/{}"},
		"/search?query=red+shoes":                     {"GET /search"},
		`/logs?query={job="api"}`:                     {"GET /logs"},
		"/g?query={price(id:17)}":                     {"GET /g query price", "GET /g"},
		"/g?operationName=Cart&id=7":                  {"GET /g persisted Cart", "GET /g"},
		"/g?extensions=" + url.QueryEscape(persisted): {"GET /g persisted abcdab", "GET /g"},
	} {
		if got, _ := ask("GET", target, "", 1); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", target, got, want)
		}
	}
}

var persisted = `{"persistedQuery":{"version":1,"sha256Hash":"` + strings.Repeat("abcd", 16) + `"}}`

func TestCall_Operations(t *testing.T) {
	const price, charge = `{"query":"query Price { price }"}`, `{"query":"mutation Charge { charge }"}`
	for _, c := range [][2]string{
		{charge, "mutation Charge"},
		{`{"variables":{"query":"{a}"},"query":"# {b}\n mutation($o: In = {a: \")\"}) { paid: charge(o: $o) { id } }"}`, "mutation charge"},
		{`{"query":"fragment F on Q { a(s: \"}\") } { ...F }","operationName":null}`, "query F"},
		{`{"query":"query A { a } mutation B { b }","operationName":"B"}`, "mutation B"},
		{`{"query":"query Order_4711 { a }"}`, "query {}"},
		{`{"operationName":"Charge","extensions":` + persisted + `}`, "persisted Charge"},
		{`{"extensions":` + persisted + `}`, "persisted abcdab"},
		{"[" + price + "," + charge + "," + charge + "]", "mutation Charge"},
		{"[" + price + `,{"query":"{ cart }"}]`, "query Price + query cart"},
		{`{"params":["secret"],"method":"tools/call","jsonrpc":"2.0","auth":"x"}`, "tools/call"},
		{`{"method":"Bank.Pay","params":[],"id":1}`, "Bank.Pay"},
		{`[{"jsonrpc":"2.0","method":"b"},{"jsonrpc":"2.0","method":"a"}]`, "a + b"},
		{`{"jsonrpc":"2.0","method":"pay alice"}`, "{}"},
		{`{"query":"mutation Upload { a }","variables":{"file":"` + strings.Repeat("x", request.MaxHead), "mutation Upload"},
		{"[" + strings.Repeat(price+",", request.MaxHead/len(price)) + charge + "]", ""},
		{`{"method":"card","id":"17"}`, ""},
		{`{"query":"query for shoes"}`, ""},
		{`{"query":{"match_all":{}}}`, ""},
		{`{"documentId":"contract"}`, ""},
		{`[{"event":"a stream that goes on`, ""},
		{`a=1&b=2`, ""},
	} {
		want := names{"POST /api"}
		if c[1] != "" {
			want = names{"POST /api " + c[1], "POST /api"}
		}
		for _, part := range []int{1 + len(c[0])/4096*1000, 7 + len(c[0])/4096*100, 1 << 20} {
			if got, needsBody := ask("POST", "/api", c[0], part); needsBody || !slices.Equal(got, want) {
				t.Errorf("%.99s in parts of %d: got %q, want %q; needs more: %v", c[0], part, got, want, needsBody)
			}
		}
	}
}
