package redis_test

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/parsertest"
	"whitewater/internal/network/request/redis"
	"whitewater/internal/network/request/trap"
)

// resp encodes commands that have semicolons between them.
func resp(commands string) (text string) {
	for command := range strings.SplitSeq(commands, ";") {
		text += fmt.Sprintf("*%d\r\n", len(strings.Fields(command)))
		for word := range strings.FieldsSeq(command) {
			text += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
		}
	}
	return text
}

func TestParser_PresentAndFormerNames(t *testing.T) {
	for commands, want := range map[string][]string{
		"get order:17":                            {"GET order:{}"},
		"LPUSH bull:mail:wait x":                  {"LPUSH bull:mail:wait", "LPUSH bull:{}"},
		"HGET bull:{sms}:17 data":                 {"HGET bull:{sms}:{}", "HGET bull:{}"},
		"GET oauth2:a3f9":                         {"GET oauth2:{}", "GET {}:{}"},
		"GET task-471108":                         {"GET {}", "GET"},
		"RPUSH jobs x":                            {"RPUSH jobs", "RPUSH"},
		"BRPOP queue:low queue:high 2":            {"BRPOP queue:high", "BRPOP queue:{}"},
		"BLMPOP 1 2 sms mail LEFT":                {"BLMPOP mail", "BLMPOP"},
		"EVALSHA e0e1f9fabf 2 bull:sms:wait b":    {"EVALSHA e0e1f9 bull:sms:wait", "EVALSHA e0e1f9"},
		"EVALSHA e0e1f9fabf 0 secret":             {"EVALSHA e0e1f9"},
		"FCALL take_v2 1 jobs secret":             {"FCALL take_v2 jobs", "FCALL"},
		"XREADGROUP GROUP streams me STREAMS a >": {"XREADGROUP a", "XREADGROUP"},
		"XGROUP create events g $":                {"XGROUP CREATE events", "XGROUP CREATE"},
		"PUBLISH news secret":                     {"PUBLISH news", "PUBLISH"},
		"MULTI; LPUSH bull:mail:wait x; EXEC":     {"EXEC after LPUSH bull:mail:wait", "EXEC after LPUSH bull:{}"},
		"AUTH secret":                             {"AUTH"},
		"CLIENT setname alice":                    {"CLIENT SETNAME"},
		"SELECT 1":                                {"SELECT"},
	} {
		w := parsertest.NewNetwork().Dial()
		moments := w.Send(parsertest.Caller, resp(commands))
		last := moments[len(moments)-1]
		if got := append([]string{last.Name}, last.Formerly.All()...); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", commands, got, want)
		}
		w.Records()
	}
}

func TestParser_Empty(t *testing.T) {
	for reply, status := range map[string]string{
		"$-1": " empty", "*-1": " empty", "*0": " empty", "_": " empty", "%0": " empty", "~0": " empty", "|1\r\n+a\r\n+b\r\n%0": " empty",
		":0": "", "$0\r\n": "", "~1\r\n_": "",
	} {
		w := parsertest.NewNetwork().Dial()
		w.Send(parsertest.Caller, resp("HGETALL a"))
		w.Send(parsertest.Callee, reply+"\r\n")
		w.Want(t, "HGETALL a: ok"+status)
	}
}

func TestParser_SaysLoadingOnlyBeforeItHasServed(t *testing.T) {
	for earlier, want := range map[[2]string]bool{
		{"AUTH a; SELECT 1", "+OK\r\n+OK"}: true,
		{"GET a", "-LOADING wait"}:         true,
		{"GET a", "_"}:                     false,
		{"GET a", "-WRONGTYPE no"}:         false,
		{"PING", "+PONG"}:                  false,
		{"INFO", "$9\r\nloading:0"}:        false,
		{"AUTH a; INFO", "+OK"}:            false,
	} {
		w := parsertest.NewNetwork().Dial()
		w.Send(parsertest.Caller, resp(earlier[0]))
		w.Send(parsertest.Callee, earlier[1]+"\r\n")
		m := w.Send(parsertest.Caller, resp("SET a 1"))[0]
		if got := m.Answer(request.Refuse).Reply; strings.HasPrefix(got, "-LOADING") != want || m.Answer(request.Throttle).Reply != "" {
			t.Errorf("after %q: got %q", earlier, got)
		}
		w.Records()
	}
}

func TestRefusal_ClosesAServedConnectionAndSaysLoadingOnTheNext(t *testing.T) {
	var faults trap.Trap
	n := parsertest.NewNetwork()
	defer n.Records()
	served := n.Dial()
	served.Send(parsertest.Caller, resp("PING"))
	served.Send(parsertest.Callee, "+PONG\r\n")
	faults.Arm([]trap.Rule{{From: []string{"api"}, To: []string{"db"}, Name: "SET a", Then: request.Refuse}})
	m := served.Send(parsertest.Caller, resp("SET a 1"))[0]
	strike := faults.Offer(m)
	if answer := m.Answer(request.Refuse); strike == nil || !answer.Restarts || answer.IsUsual() {
		t.Fatalf("the strike is %v, and the answer %+v", strike, answer)
	}
	for _, c := range []struct {
		command string
		want    *trap.Strike
	}{{"AUTH a", nil}, {"GET b", strike}, {"GET b", nil}} {
		if got := faults.Offer(n.Dial().Send(parsertest.Caller, resp(c.command))[0]); got != c.want {
			t.Errorf("%s on a new connection: the strike is %v", c.command, got)
		}
	}
	if strike.Ended() == 0 {
		t.Error("the strike lasts")
	}
}

func TestProtocol_Begins(t *testing.T) {
	for first, want := range map[string]bool{resp("PING"): true, "*3\r\n": true, "*": false, "* OK ready\r\n": false, "*12\r\nab": false, "*\x01\x00": false} {
		if (redis.Protocol{}).Begins([]byte(first), true) != want {
			t.Errorf("%q: want %v", first, want)
		}
	}
}

func TestProtocol_Purpose(t *testing.T) {
	for want, names := range map[request.Purpose][]string{
		{}:                              {"GET a", "ZRANGEBYSCORE a", "XREAD a", "EVALSHA_RO e0e1f9 a", "FCALL_RO f", "SUBSCRIBE a", "PTTL a"},
		{Prepares: true, Greets: true}:  {"HELLO"},
		{Prepares: true}:                {"SCRIPT LOAD", "WATCH a"},
		{Prepares: true, Begins: true}:  {"MULTI"},
		{MayWrite: true}:                {"GETSET a", "GETEX a", "EVALSHA e0e1f9 a", "FCALL f", "PUBLISH a", "ZUNIONSTORE a", "SCRIPT FLUSH"},
		{MayWrite: true, Removes: true}: {"BRPOP a", "BLMOVE a", "BZPOPMIN a", "GETDEL a", "XREADGROUP a"},
		{MayWrite: true, Commits: true}: {"EXEC after SET a"},

		{MayWrite: true, StandsFor: "EVALSHA e0e1f9 a"}: {"EVAL e0e1f9 a"},
	} {
		for _, name := range names {
			if got := (redis.Protocol{}).Purpose(name); got != want {
				t.Errorf("%s: got %+v, want %+v", name, got, want)
			}
		}
	}
}

func TestServers_Redis(t *testing.T) {
	t.Parallel()
	server, _ := drivertest.StartServer(t, "Ready to accept connections", "redis-server", "redis-server", func(port string) []string {
		return []string{"--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", t.TempDir()}
	})
	testEffects(t, server)
	n := parsertest.NewNetwork()
	address := n.Relay(t, server)
	c := dial(t, address)
	for _, words := range [][]any{
		{"AUTH", "me:word"},
		{"MULTI"},
		{"hset", "order:17", "a", make([]byte, 1<<20)},
		{"EXEC"},
		{"GET", "order:17"},
		{"LPOP", "jobs"},
		{"EVAL", "return 1", 0},
		{"SUBSCRIBE", "news"},
	} {
		c.Send(words[0].(string), words[1:]...)
	}
	c.Do("")
	for _, key := range []string{"order:17", "order:18"} {
		if err := exec.Command("redis-cli", "-3", "-u", "redis://"+address, "hgetall", key).Run(); err != nil {
			t.Fatal(err)
		}
	}
	n.Want(t, "AUTH: error ERR", "MULTI: ok", "HSET order:{}: ok", "EXEC after HSET order:{}: ok", "GET order:{}: error WRONGTYPE",
		"LPOP jobs: ok empty", "EVAL e0e1f9: ok", "SUBSCRIBE news: ok", "HELLO: ok", "HGETALL order:{}: ok", "HELLO: ok", "HGETALL order:{}: ok empty")
}

func FuzzParser(f *testing.F) {
	f.Add(resp("GET a:b; EXEC"), "%1\r\n+a\r\n$1\r\nb\r\n-LOADING\r\n")
	f.Add(resp("EVAL x 9 a; BLMPOP 0 -1; BRPOP; XREADGROUP STREAMS; FCALL; XINFO"), "|1\r\n+a\r\n+b\r\n>1\r\n_\r\n~0\r\n")
	parsertest.Fuzz(f, redis.Protocol{})
}
