package redis

import (
	"context"
	"errors"
	"strings"

	"github.com/gomodule/redigo/redis"

	"whitewater/internal/base/named"
	"whitewater/internal/driver"
)

// Ask implements driver.Asker, for Redis and for Sentinel. The text is a command, with spaces between its words. The field "reply" has the
// answer. Further fields are its lines "name:value", as of INFO, or its pairs of name and value, as of SENTINEL MASTER.
func (d Redis) Ask(ctx context.Context, url, text string) (map[string]any, error) {
	words := strings.Fields(text)
	if len(words) == 0 {
		return nil, errors.New("write a command, such as INFO replication")
	}
	conn, err := d.dial(ctx, url)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	reply, err := redis.DoContext(conn, ctx, words[0], redis.Args{}.AddFlat(words[1:])...)
	if err != nil {
		return nil, err
	}
	answer := map[string]any{}
	if lines, ok := reply.([]byte); ok {
		answer = driver.FieldsOfLines(string(lines), ":")
	} else if pairs, err := redis.StringMap(reply, nil); err == nil {
		for name, value := range pairs {
			answer[name], answer[named.Identifier(name)] = driver.NumberOrText(value), driver.NumberOrText(value)
		}
	}
	answer[driver.FieldReply] = redisValue(reply)
	return answer, nil
}

// Close implements driver.Asker.
func (Redis) Close() {}

// redisValue converts a reply to the types of expressions.
func redisValue(reply any) any {
	switch r := reply.(type) {
	case []byte:
		return string(r)
	case int64:
		return int(r)
	case []any:
		list := make([]any, len(r))
		for i := range r {
			list[i] = redisValue(r[i])
		}
		return list
	}
	return reply
}
