package postgres

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/goleak"

	"whitewater/internal/driver"
	"whitewater/internal/driver/drivertest"
	"whitewater/pkg/harness/load"
)

func TestPostgres_RealServer(t *testing.T) {
	t.Parallel()
	url := drivertest.StartPostgres(t)
	d, ask := drivertest.Open(t, Entry(), driver.Spec{}, url)
	drivertest.Store(t, d, url)
	drivertest.Contention(t, d, url)
	drivertest.Transactions(t, d, url)
	if got := ask(`SELECT true AS yes, '1/0'::pg_lsn - '0/0' AS n, '007' AS word, NULL AS none`); got["yes"] != true || got["n"] != 1<<32 ||
		got["word"] != "007" || got["none"] != nil || len(got["rows"].([]any)) != 1 {
		t.Errorf("the answer is %v", got)
	}

	put := &load.Operation{Kind: load.Put, Key: "k", Input: "v"}
	if reply := drivertest.NewClient(t, d, url+"?default_transaction_read_only=on").Try(put); reply.Outcome != load.Refused {
		t.Errorf("a write that is not allowed: %+v", reply)
	}

	// From here on, commits wait for a replica that does not exist.
	ask(`ALTER SYSTEM SET synchronous_standby_names = 'absent'`)
	ask(`SELECT pg_reload_conf()`)
	c := drivertest.NewClient(t, d, url)
	waiting := func() bool {
		return ask(`SELECT count(*) AS n FROM pg_stat_activity WHERE wait_event = 'SyncRep'`)["n"] != 0
	}
	drivertest.Eventually(t, "a commit waits", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
		defer cancel()
		return c.Conn.Do(ctx, c.Node, put).Outcome == load.Unknown && waiting()
	})
	replies := make(chan load.Reply)
	go func() { replies <- c.Try(&load.Operation{Kind: load.Put, Key: "other", Input: "v"}) }()
	drivertest.Eventually(t, "the commit that timed out still waits, beside the next", func() bool {
		return ask(`SELECT count(*) AS n FROM pg_stat_activity WHERE wait_event = 'SyncRep'`)["n"] == 2
	})
	ask(`SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'`)
	if reply := <-replies; reply.Outcome != load.Unknown {
		t.Errorf("a commit that no replica has: %+v", reply)
	}
}

func TestPostgres_Errors(t *testing.T) {
	for code, want := range map[string]bool{"25006": true, "40001": true, "40003": false, "57P01": false, "08006": false, "XX000": false} {
		if got := rolledBack(&pgconn.PgError{Code: code}); got != want {
			t.Errorf("%s is rolled back: %t", code, got)
		}
	}
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
