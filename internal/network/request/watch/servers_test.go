package watch

import (
	"database/sql"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	_ "github.com/go-sql-driver/mysql"
	"github.com/gomodule/redigo/redis"
	"github.com/jackc/pgx/v5"

	"whitewater/internal/driver/drivertest"
)

func TestServers_HTTP(t *testing.T) {
	for _, second := range []bool{false, true} {
		versions := &http.Protocols{}
		versions.SetHTTP1(!second)
		versions.SetUnencryptedHTTP2(second)
		server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if io.Copy(io.Discard, r.Body); r.Method == http.MethodPut {
				w.WriteHeader(http.StatusConflict)
			}
			w.Write(make([]byte, 100_000))
		}))
		server.Config.Protocols = versions
		server.Start()
		defer server.Close()
		address, story := relay(t, server.Listener.Addr().String())
		client := &http.Transport{Protocols: versions, ExpectContinueTimeout: time.Minute}
		for _, method := range []string{"HEAD", "PUT", "POST"} {
			r, _ := http.NewRequest(method, "http://"+address+"/v1/users/a%2Fb/lineItems/7f3", io.LimitReader(strings.NewReader("hello"), 5))
			r.Header = http.Header{"Expect": {"100-continue"}, "Cookie": {strings.Repeat("~", 20_000)}}
			response, err := client.RoundTrip(r)
			must(t, err)
			io.Copy(io.Discard, response.Body)
		}
		const path = " /v1/users/{}/lineItems/{}: "
		want(t, story(), "HEAD"+path+"ok 200", "PUT"+path+"error 409", "POST"+path+"ok 200")
	}
}

func TestServers_TLS(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	address, story := relay(t, server.Listener.Addr().String())
	_, err := server.Client().Get("https://" + address)
	if got := story(); err != nil || !regexp.MustCompile(`^turn under \d+ bytes: ok( \| turn under \d+ bytes: ok)+$`).MatchString(got) {
		t.Errorf("%s (%v)", got, err)
	}
}

func TestServers_GRPC(t *testing.T) {
	t.Parallel()
	drivertest.Needs(t, "etcdctl", "apt-get install etcd-client")
	server, _ := drivertest.StartServer(t, "ready to serve client requests", "etcd-server", "etcd", func(port string) []string {
		url := "http://127.0.0.1:" + port
		return []string{"--data-dir", t.TempDir(), "--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", "http://127.0.0.1:0"}
	})
	address, story := relay(t, server)
	for _, words := range []string{"put k v", "get k --rev 99"} {
		exec.Command("etcdctl", strings.Fields("--command-timeout 1m --keepalive-time 1m --endpoints "+address+" "+words)...).Run()
	}
	want(t, story(), "etcdserverpb.KV/Put: ok 200", "etcdserverpb.KV/Range: error grpc 11")
}

func TestServers_Redis(t *testing.T) {
	t.Parallel()
	server, _ := drivertest.StartServer(t, "Ready to accept connections", "redis-server", "redis-server", func(port string) []string {
		return []string{"--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", t.TempDir()}
	})
	address, story := relay(t, server)
	c, err := redis.Dial("tcp", address)
	must(t, err)
	defer c.Close()
	for _, words := range [][]any{
		{"AUTH", "me:word"},
		{"MULTI"},
		{"hset", "order:17", "a", make([]byte, 1<<20)},
		{"EXEC"},
		{"GET", "order:17"},
		{"LPOP", "alice"},
		{"EVAL", "return 1", 0},
		{"SUBSCRIBE", "news"},
	} {
		c.Send(words[0].(string), words[1:]...)
	}
	c.Do("")
	must(t, exec.Command("redis-cli", "-3", "-u", "redis://"+address, "hgetall", "order:17").Run())
	want(t, story(), "AUTH: error ERR", "MULTI: ok", "HSET order:{}: ok", "EXEC after HSET order:{}: ok", "GET order:{}: error WRONGTYPE", "LPOP: ok empty",
		"EVAL e0e1f9: ok", "SUBSCRIBE: ok", "HELLO: ok", "HGETALL order:{}: ok")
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
