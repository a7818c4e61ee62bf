package postgres_test

import (
	"errors"
	"net/url"
	"os/exec"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request/parsertest"
)

func TestServer(t *testing.T) {
	server, _ := url.Parse(drivertest.StartPostgres(t))
	server.RawQuery = "sslmode=disable"
	t.Run("names", func(t *testing.T) { testNames(t, *server) })
	t.Run("effects", func(t *testing.T) { testEffects(t, *server) })
	t.Run("abort", func(t *testing.T) { testAbort(t, *server) })
}

func connect(t *testing.T, server url.URL) *pgx.Conn {
	t.Helper()
	c, err := pgx.Connect(t.Context(), server.String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close(t.Context()) })
	return c
}

func testNames(t *testing.T, server url.URL) {
	n := parsertest.NewNetwork()
	server.Host = n.Relay(t, server.Host)
	c := connect(t, server)
	const insert, i = "insert into orders values ($1)", "INSERT INTO orders"
	c.Exec(t.Context(), "create table orders (id int unique)")
	for range 2 {
		c.Exec(t.Context(), "begin")
		c.Exec(t.Context(), insert, 1)
		c.Exec(t.Context(), "commit")
	}
	var pipeline pgx.Batch
	for _, id := range []int{2, 2, 3} {
		pipeline.Queue(insert, id)
	}
	c.SendBatch(t.Context(), &pipeline).Close()
	c.Exec(t.Context(), "update orders set id = id")
	c.Exec(t.Context(), "delete from orders where id = 9")
	c.Exec(t.Context(), "create table late (id int unique initially deferred)")
	c.PgConn().ExecParams(t.Context(), "insert into late values (1), (1)", nil, nil, nil, nil).Close()
	server.RawQuery = "sslmode=prefer"
	psql := exec.Command("psql", "-X", server.String(), "-c", "copy orders from stdin", "-c", "select repeat('x', 99999) from orders; select 1/0")
	psql.Stdin = strings.NewReader("5\n")
	psql.Run()
	n.Want(t, "login: ok", "CREATE TABLE orders: ok", "BEGIN: ok", "prepare "+i+": ok", i+": ok", "COMMIT after "+i+": ok",
		"BEGIN: ok", i+": error 23505", "COMMIT after "+i+": error ROLLBACK", "prepare "+i+": ok", i+": ok", i+": error 23505", i+": error skipped",
		"UPDATE orders: ok", "DELETE FROM orders WHERE id: ok empty",
		"CREATE TABLE late: ok", "INSERT INTO late: error 23505", "login: ok", "COPY orders: ok", "SELECT FROM orders; SELECT: error 22012")
}

func testAbort(t *testing.T, server url.URL) {
	n := parsertest.NewNetwork()
	defer n.Records()
	aborter := n.Aborter(t, server.Host)
	server.Host = aborter.Address
	ctx, c := t.Context(), connect(t, server)
	run := func(text string, values ...any) error {
		_, err := c.Exec(ctx, text, values...)
		return err
	}
	want := func(err error, code string, state byte) {
		t.Helper()
		got := &pgconn.PgError{}
		if (err != nil && !errors.As(err, &got)) || got.Code != code || c.PgConn().TxStatus() != state {
			t.Fatalf("%v in the state %c, want %q in %c", err, c.PgConn().TxStatus(), code, state)
		}
	}
	const add, name = "update stock set n = n + $1", "UPDATE stock"
	want(run("create table stock as select 0 as n"), "", 'I')

	aborter.Aim(name) // without a transaction
	want(run(add, 100), "40P01", 'I')
	want(run(add, 1), "", 'I')

	want(run("begin; update stock set n = n + 1; savepoint s"), "", 'T')
	aborter.Aim(name)
	want(run("update stock set n = n + 100"), "40P01", 'E')
	want(run("select 1"), "25P02", 'E')
	want(run("rollback to s; commit"), "", 'I')

	for range 2 {
		want(run("begin isolation level serializable"), "", 'T')
		want(run(add, 100), "", 'T')
		aborter.Aim("COMMIT after " + name)
		want(run("commit"), "40001", 'I')
	}

	var behindBegin pgconn.Batch
	behindBegin.ExecParams("begin", nil, nil, nil, nil)
	behindBegin.ExecParams("update stock set n = n + 100", nil, nil, nil, nil)
	aborter.Aim(name)
	want(c.PgConn().ExecBatch(ctx, &behindBegin).Close(), "40P01", 'E')
	want(run("select 1"), "25P02", 'E')
	want(run("commit"), "", 'I')

	_, err := c.PgConn().Prepare(ctx, "", "update stock set n = n + 1", nil) // the unnamed statement must survive
	want(err, "", 'I')
	aborter.Aim(name)
	want(c.PgConn().ExecPrepared(ctx, "", nil, nil, nil).Read().Err, "40P01", 'I')
	want(c.PgConn().ExecPrepared(ctx, "", nil, nil, nil).Read().Err, "", 'I')

	var sum int
	want(c.QueryRow(ctx, "select n from stock").Scan(&sum), "", 'I')
	if sum != 3 {
		t.Errorf("the stock is %d, but 3 were committed", sum)
	}
}
