package suite

import (
	"bytes"
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"unicode/utf8"

	"whitewater/internal/network/request"
)

var ofServer = regexp.MustCompile("^" + OAuthErrorsOfServer + "$")

// lostDatabase matches the states of SQL for a connection that has failed. A server may pass one on as its own code.
var lostDatabase = regexp.MustCompile(`^(HY000|08\w{3}|57P0\d)$`)

// RedirectOfClient is an error of OAuth that does not blame the server, such as access_denied.
const RedirectOfClient = "a redirect with an error"

// ErrorOfGraphQL is any error in a reply of GraphQL. Nothing says whom it blames.
const ErrorOfGraphQL = "an error of GraphQL"

// internalErrorOfRPC is that of JSON-RPC.
const internalErrorOfRPC = -32603

// ErrorInside finds the errors that OAuth, JSON-RPC and GraphQL send with a status of success. It returns "" if a reply has none.
// Its text has nothing of the reply, which may hold a secret.
func ErrorInside(x *request.Exchange, name string) (text string, blamesServer bool) {
	if x == nil {
		return "", false
	}
	if to, err := url.Parse(x.Location); err == nil {
		parameters, _ := url.ParseQuery(to.RawQuery + "&" + to.Fragment) // it returns those that are well-formed
		if code := parameters.Get("error"); ofServer.MatchString(code) {
			return RedirectOfServer, true
		} else if code != "" {
			return RedirectOfClient, false
		}
	}
	var reply struct {
		JSONRPC string
		Error   *struct{ Code any }
		Errors  []json.RawMessage
	}
	isGraphQL := strings.Contains(name, " query ") || strings.Contains(name, " mutation ") || strings.Contains(name, " persisted ")
	switch {
	case isTextInPlaceOfRPC(x):
		return "no reply of JSON-RPC", true
	case json.Unmarshal(x.Reply, &reply) != nil:
	case reply.JSONRPC != "" && reply.Error != nil:
		state, _ := reply.Error.Code.(string)
		return "an error of JSON-RPC", reply.Error.Code == float64(internalErrorOfRPC) || lostDatabase.MatchString(state)
	case isGraphQL && len(reply.Errors) > 0:
		return ErrorOfGraphQL, false
	}
	return "", false
}

// isTextInPlaceOfRPC reports whether a call of JSON-RPC has got a page with an error, as PHP prints one.
func isTextInPlaceOfRPC(x *request.Exchange) bool {
	key := []byte(`"jsonrpc"`)
	if !bytes.Contains(x.Body, key) || !bytes.Contains(x.Body, []byte(`"id"`)) || bytes.Contains(x.Reply, key) {
		return false
	}
	return len(x.Reply) < request.MaxScanned && utf8.Valid(x.Reply) && !json.Valid(x.Reply) && bytes.Contains(bytes.ToLower(x.Reply), []byte("error"))
}
