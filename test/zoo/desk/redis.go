package main

import (
	"slices"

	"github.com/gomodule/redigo/redis"
)

// scriptStore books with a script that has no result. A repeat books twice.
func scriptStore() store {
	book := func(order string) error {
		_, err := askRedis([]any{"EVAL", "redis.call('hincrby', KEYS[1], ARGV[1], 1)", 1, "booked", order})
		return err
	}
	return store{steps: []func(string) error{retried(book)}, count: countInRedis}
}

// loggedStore ends each transaction with the same write. It repeats only the last one, and then books twice.
func loggedStore() store {
	const harmless = 4 // as many as a checklist tries in one call
	logged := func(key string) func(string) error {
		return func(order string) error {
			_, err := askRedis([]any{"MULTI"}, []any{"HINCRBY", key, order, 1}, []any{"INCR", "log"}, []any{"EXEC"})
			return err
		}
	}
	steps := slices.Repeat([]func(string) error{logged("viewed")}, harmless)
	return store{steps: append(steps, retried(logged("booked"))), count: countInRedis}
}

func countInRedis(order string) (int, error) {
	return redis.Int(askRedis([]any{"HGET", "booked", order}))
}

// askRedis returns the reply to the last command.
func askRedis(commands ...[]any) (reply any, err error) {
	db, err := redis.Dial("tcp", "db:6379")
	if err != nil {
		return nil, err
	}
	defer db.Close()
	for _, words := range commands {
		reply, err = db.Do(words[0].(string), words[1:]...)
		if err != nil {
			break
		}
	}
	return reply, err
}
