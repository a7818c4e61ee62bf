package suite

import (
	"testing"

	"whitewater/internal/network/request"
)

func TestErrorInside(t *testing.T) {
	for _, c := range []struct {
		name, location, reply string
		isError, blamesServer bool
	}{
		{"GET /auth", "/back?error=server_error", "", true, true},
		{"GET /auth", "/back#error=access_denied", "", true, false},
		{"GET /auth", "/back?code=error", "", false, false},
		{"POST /rpc pay", "", `{"jsonrpc": "2.0", "error": {"code": -32603}}`, true, true},
		{"POST /rpc pay", "", `{"jsonrpc": "2.0", "result": 1, "error": null}`, false, false},
		{"POST /rpc pay", "", `{"jsonrpc": "2.0", "error": {"code": "HY000"}}`, true, true},
		{"POST /rpc pay", "", `{"jsonrpc": "2.0", "error": {"code": "NOT_FOUND"}}`, true, false},
		{"POST /rpc pay", "", `Internal Error: no database`, true, true},
		{"POST /rpc pay", "", `Accepted`, false, false},
		{"POST /graphql mutation Pay", "", `{"errors": [{"message": "no"}]}`, true, false},
		{"GET /jobs/{}", "", `{"errors": [{}], "error": {"code": 1}}`, false, false},
	} {
		text, blamesServer := ErrorInside(&request.Exchange{Body: []byte(`{"jsonrpc": "2.0", "id": 1}`), Location: c.location, Reply: []byte(c.reply)}, c.name)
		if (text != "") != c.isError || blamesServer != c.blamesServer {
			t.Errorf("%+v: got %q and %v", c, text, blamesServer)
		}
	}
}
