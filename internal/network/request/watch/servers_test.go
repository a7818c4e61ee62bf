package watch

import (
	"database/sql"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	_ "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"

	"whitewater/internal/driver/drivertest"
)

func TestServers_TLS(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	address, story := relay(t, server.Listener.Addr().String())
	_, err := server.Client().Get("https://" + address)
	if got := story(); err != nil || !regexp.MustCompile(`^turn under \d+ bytes: ok( \| turn under \d+ bytes: ok)+$`).MatchString(got) {
		t.Errorf("%s (%v)", got, err)
	}
}

func TestServers_PostgreSQL(t *testing.T) {
	t.Parallel()
	server, _ := url.Parse(drivertest.StartPostgres(t))
	address, story := relay(t, server.Host)
	server.Host, server.RawQuery = address, "sslmode=disable"
	c, err := pgx.Connect(t.Context(), server.String())
	must(t, err)
	defer c.Close(t.Context())
	const insert = "insert into orders values ($1)"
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
	c.Exec(t.Context(), "create table late (id int unique initially deferred)")
	c.PgConn().ExecParams(t.Context(), "insert into late values (1), (1)", nil, nil, nil, nil).Close()
	server.RawQuery = "sslmode=prefer"
	psql := exec.Command("psql", "-X", server.String(), "-c", "copy orders from stdin", "-c", "select repeat('x', 99999) from orders; select 1/0")
	psql.Stdin = strings.NewReader("5\n")
	psql.Run()
	want(t, strings.ReplaceAll(story(), "INSERT INTO orders", "I"), "login: ok", "CREATE TABLE orders: ok", "BEGIN: ok", "prepare I: ok", "I: ok", "COMMIT after I: ok",
		"BEGIN: ok", "I: error 23505", "COMMIT after I: error ROLLBACK", "prepare I: ok", "I: ok", "I: error 23505", "I: error skipped",
		"CREATE TABLE late: ok", "INSERT INTO late: error 23505", "login: ok", "COPY orders: ok", "SELECT FROM orders; SELECT: error 22012")
}

func TestServers_MariaDB(t *testing.T) {
	t.Parallel()
	server, _ := drivertest.StartServer(t, "ready for connections", "mariadb-server", "/usr/sbin/mariadbd", func(port string) []string {
		return []string{
			"--no-defaults", "--datadir=" + t.TempDir(), "--bind-address=127.0.0.1", "--port=" + port, "--socket=s", "--user=root", "--skip-grant-tables",
			"--innodb-log-file-size=8M", "--max-allowed-packet=32M",
		}
	})
	address, story := relay(t, server)
	db, err := sql.Open("mysql", "root@tcp("+address+")/?multiStatements=true")
	must(t, err)
	defer db.Close()
	db.Exec("create database shop; use shop; create table orders (id int unique)")
	tx, err := db.Begin()
	must(t, err)
	tx.Exec("insert into `orders` values (?)", 1)
	tx.Commit()
	db.QueryRow("select id from orders where id = ?", 1).Scan(new(int))
	db.Exec("select repeat('x', 17000000); insert into orders values (1)")
	host, port, _ := net.SplitHostPort(address)
	must(t, exec.Command("mariadb", "--no-defaults", "--skip-ssl", "-h", host, "-P", port, "-e", "select '' from shop.orders; do 1").Run())
	want(t, strings.ReplaceAll(story(), "INSERT INTO orders", "I"), "login: ok", "CREATE; USE; CREATE TABLE orders: ok", "BEGIN: ok", "prepare I: ok", "I: ok",
		"COMMIT after I: ok", "prepare SELECT FROM orders WHERE id: ok", "SELECT FROM orders WHERE id: ok",
		"SELECT repeat; I: error 1062", "login: ok", "SELECT FROM shop.orders: ok", "DO: ok")
}
