package kv

import (
	"testing"
	"testing/synctest"
	"time"
)

// TestLogClock: log time follows the leader's wall clock by at most a tenth of real time, whether the cluster is idle or busy.
func TestLogClock(t *testing.T) {
	const run = 100 * time.Second
	for _, test := range []struct {
		name                          string
		wrongBy, pause, latency, want time.Duration
	}{
		{"idle", 0, run, 0, run},
		{"idle and ahead", 2 * time.Hour, run, 0, run * 11 / 10},
		{"idle and behind", -2 * time.Hour, run, 0, run * 9 / 10},
		{"busy", 0, 0, 5 * time.Millisecond, run},
		{"busy and ahead", 2 * time.Hour, 0, 5 * time.Millisecond, run * 11 / 10},
		{"busy and behind", -2 * time.Hour, 0, 5 * time.Millisecond, run * 9 / 10},
	} {
		synctest.Test(t, func(t *testing.T) {
			var leader, follower logClock
			write := func(wrongBy time.Duration) time.Time {
				ms := leader.next(time.Now().Add(wrongBy))
				time.Sleep(test.latency)
				leader.applied(ms)
				follower.applied(ms)
				return time.UnixMilli(int64(ms))
			}
			first := write(0)
			last := first
			for time.Since(first) < run {
				time.Sleep(test.pause)
				last = write(test.wrongBy)
			}
			if got := last.Sub(first); (got - test.want).Abs() > 20*time.Millisecond {
				t.Errorf("%s: log time advanced by %v in %v, want %v", test.name, got, run, test.want)
			}
			next := time.UnixMilli(int64(follower.next(time.Now().Add(2 * time.Hour))))
			if jump := next.Sub(last); jump > 2*time.Second {
				t.Errorf("%s: log time jumps by %v with a new leader whose clock is wrong", test.name, jump)
			}
		})
	}
}

func TestLogClock_Difference(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c logClock
		if got := c.difference(time.Now()); got != 0 {
			t.Errorf("before the first command the clocks differ by %v", got)
		}
		c.applied(c.next(time.Now()))
		time.Sleep(time.Minute)
		if got := c.difference(time.Now().Add(time.Hour)); got != time.Hour {
			t.Errorf("the clocks differ by %v, want an hour", got)
		}
	})
}

// A follower whose wall clock is wrong becomes the leader after an hour. Its first timestamp continues the old leader's.
func TestLogClock_NewLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c logClock
		for range 3600 {
			time.Sleep(time.Second)
			c.applied(timestampOf(time.Now()))
		}
		if got, want := c.next(time.Now().Add(2*time.Hour)), timestampOf(time.Now()); got != want {
			t.Errorf("the first timestamp is %d, want %d", got, want)
		}
	})
}
