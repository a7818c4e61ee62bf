package redis_test

import (
	"regexp"
	"strings"
	"testing"

	client "github.com/gomodule/redigo/redis"

	"whitewater/internal/network/request/parsertest"
)

// steps has semicolons between the commands of a pipeline.
const steps = `
SET a 1 | PING | GET a | GET b | SET a 2 NX | SET b 1 XX | GETDEL b | GETSET b 1 | SET c 1 GET | !LPOP a
LPOP jobs | BRPOP jobs 0.01 | ZPOPMIN due | LMOVE jobs taken LEFT LEFT | RPUSH jobs 1 | LPOP jobs
EVAL redis.call('incr','a') 0 | EVAL redis.call('incr','a')return{} 0
GET a; GET b | INCR a; GET a
MULTI | INCR a | EXEC | MULTI | INCR a | DISCARD | MULTI | GET a | EXEC
WATCH a | INCR a | MULTI | INCR b | EXEC | GET a | FLUSHALL
`

const redisPy = `
import redis
db = redis.Redis(host, int(port))
db.response_callbacks.clear()
def send(step):
    commands = step.split("; ")
    to = db.pipeline() if len(commands) > 1 else db
    for words in map(str.split, commands):
        db.register_script(words[1])() if words[0] == "EVAL" else to.execute_command(*words)
    if to is not db:
        to.execute()
`

func dial(t *testing.T, address string) client.Conn {
	c, err := client.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

func testEffects(t *testing.T, server string) {
	direct := dial(t, server)
	changes := regexp.MustCompile(`rdb_changes_since_last_save:\d+`)
	stored := func() string {
		info, _ := client.String(direct.Do("INFO", "persistence"))
		return changes.FindString(info)
	}
	t.Run("redis-py", func(t *testing.T) {
		n := parsertest.NewNetwork()
		n.WantEffects(t, parsertest.Python(t, n.Relay(t, server), redisPy), stored, steps)
	})
	t.Run("redigo", func(t *testing.T) {
		n := parsertest.NewNetwork()
		c := dial(t, n.Relay(t, server))
		send := func(step string) error {
			for command := range strings.SplitSeq(step, "; ") {
				words := strings.Fields(command)
				c.Send(words[0], client.Args{}.AddFlat(words[1:])...)
			}
			_, err := c.Do("PING") // it returns the first error of the pipeline
			return err
		}
		n.WantEffects(t, send, stored, steps+"MULTI; INCR a; EXEC; MULTI; GET a | EXEC")
	})
}
