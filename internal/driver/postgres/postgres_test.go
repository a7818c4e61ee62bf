package postgres

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/goleak"

	"whitewater/internal/driver"
	"whitewater/internal/driver/drivertest"
	"whitewater/pkg/harness/load"
)

// startPostgres starts a server with a new database, and returns its URL.
func startPostgres(t *testing.T) string {
	if testing.Short() {
		t.Skip("starts another project's server")
	}
	installed, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	initdb, err := exec.LookPath(append(installed, "initdb")[0])
	if err != nil {
		t.Skipf("%v: apt-get install postgresql", err)
	}
	dir, err := os.MkdirTemp("", "postgres") // another user cannot enter t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	user := []string{"env"}
	if os.Getuid() == 0 { // PostgreSQL refuses to run as root
		user = []string{"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"}
		if err := os.Chown(dir, 65534, 65534); err != nil {
			t.Skip(err)
		}
	}
	create := exec.Command(user[0], append(user[1:], initdb, "-D", dir, "-U", "postgres", "--no-sync", "--no-locale", "--wal-segsize=1")...)
	if output, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	address, server := drivertest.StartServer(t, "ready to accept connections", "util-linux", user[0], func(port string) []string {
		return append(user[1:], filepath.Join(filepath.Dir(initdb), "postgres"), "-D", dir, "-h", "127.0.0.1", "-p", port, "-k", "", "-F")
	})
	t.Cleanup(func() { // a kill would leave its shared memory behind
		server.Process.Signal(syscall.SIGQUIT)
		drivertest.Eventually(t, "the server has ended", func() bool { return server.Process.Signal(syscall.Signal(0)) != nil })
	})
	return "postgres://postgres@" + address + "/postgres"
}

func TestPostgres_RealServer(t *testing.T) {
	t.Parallel()
	url := startPostgres(t)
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
