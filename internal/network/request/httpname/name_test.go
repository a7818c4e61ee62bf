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

func TestCall_Actions(t *testing.T) {
	const form, parts = "application/x-www-form-urlencoded; charset=UTF-8", "multipart/form-data; boundary=X"
	field := func(name, value string) string {
		return "--X\r\nContent-Disposition: form-data; name=" + name + "\r\n\r\n" + value + "\r\n"
	}
	for _, c := range []struct{ query, kind, body, want string }{
		{"title=Alice&action=edit&token=sesame", form, "action=other", "action=edit"},
		{"", form, "op=add", "op=add"},
		{"", form, "user=alice&Action=SendMessage&password=sesame", "Action=SendMessage"},
		{"", form, "wsfunction=core_course_get_courses_by_field", "wsfunction=core_course_get_courses_by_field"},
		{"", form, `{"text":"a&action=alice&b"}`, ""},
		{"", form, "text=" + strings.Repeat("x", maxSearched-len("text=&action=ed")) + "&action=edit", ""},
		{"", form, "method=card&transaction=alice", ""},
		{"", "text/plain", "action=edit", ""},
		{"", parts, field("text", "action=alice") + field("action", "upload") + "--X--\r\n", "action=upload"},
		{"", parts, field("action; filename=a", "alice") + "--X--\r\n", ""},
		{"", "application/json", `{"id":7,"user":{"action":"alice"},"action":"cancel"}`, "action=cancel"},
		{"", "application/json", `{"action":{"name":"alice"}}`, ""},
		{"", "application/json", `{"jsonrpc":"2.0","method":"pay","action":"x"}`, "pay"},
		{"action=alice%40example.org", "", "", "action={}"},
		{"action=a+b", "", "", "action={}"},
		{"action=sk_live_4eC39Hq", "", "", "action={}"},
		{"action=kXqPzRtYwLmN", "", "", "action={}"},
	} {
		want := names{"POST /api.php"}
		if c.want != "" {
			want = names{"POST /api.php " + c.want, "POST /api.php"}
		}
		for _, part := range []int{1, 7, 1 << 20} {
			var a asker
			call := Ask(&a, Head{Method: "POST", Target: "/api.php?" + c.query, ContentType: c.kind, Size: int64(len(c.body))})
			for data := range slices.Chunk([]byte(c.body), part) {
				call.Write(data)
			}
			if call.NeedsBody() || !slices.Equal(a.names, want) {
				t.Errorf("%s %.99s in parts of %d: got %q, want %q; needs more: %v", c.query, c.body, part, a.names, want, call.NeedsBody())
			}
		}
	}
}

func TestCall_KeepsTheNameOfAnOperationBesideAnAction(t *testing.T) {
	got, _ := ask("POST", "/api?action=rpc", `{"jsonrpc":"2.0","method":"pay"}`, 5)
	if want := (names{"POST /api pay", "POST /api action=rpc", "POST /api"}); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
