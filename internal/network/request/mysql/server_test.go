package mysql_test

import (
	"database/sql"
	"errors"
	"net"
	"os/exec"
	"testing"

	driver "github.com/go-sql-driver/mysql"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request/parsertest"
)

func TestServer(t *testing.T) {
	drivertest.Needs(t, "mariadb-install-db", "apt-get install mariadb-server")
	data := "--datadir=" + t.TempDir()
	must(t, exec.Command("mariadb-install-db", "--no-defaults", data, "--skip-test-db", "--skip-name-resolve", "--innodb-log-file-size=8M").Run())
	server, _ := drivertest.StartServer(t, "ready for connections", "mariadb-server", "/usr/sbin/mariadbd", func(port string) []string {
		return []string{
			"--no-defaults", data, "--bind-address=127.0.0.1", "--port=" + port, "--socket=s", "--user=root", "--skip-grant-tables",
			"--innodb-log-file-size=8M", "--max-allowed-packet=32M",
		}
	})
	t.Run("names", func(t *testing.T) { testNames(t, server) })
	t.Run("effects", func(t *testing.T) { testEffects(t, server) })
	t.Run("abort", func(t *testing.T) { testAbort(t, server) })
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, address string) *sql.DB {
	t.Helper()
	db, err := sql.Open("mysql", "root@tcp("+address+")/?multiStatements=true")
	must(t, err)
	t.Cleanup(func() { db.Close() })
	return db
}

func testNames(t *testing.T, server string) {
	n := parsertest.NewNetwork()
	address := n.Relay(t, server)
	db := open(t, address)
	db.Exec("create database shop; use shop; create table orders (id int unique)")
	tx, err := db.Begin()
	must(t, err)
	tx.Exec("insert into `orders` values (?)", 1)
	tx.Commit()
	db.QueryRow("select id from orders where id = ?", 1).Scan(new(int))
	db.Exec("select repeat('x', 17000000); insert into orders values (1)")
	for _, text := range []string{"update orders set id = 1", "update orders set id = 1 where id = 9", "insert ignore into orders values (1)"} {
		db.Exec(text)
	}
	host, port, _ := net.SplitHostPort(address)
	must(t, exec.Command("mariadb", "--no-defaults", "--skip-ssl", "-h", host, "-P", port, "-e", "select '' from shop.orders; do 1").Run())
	const i = "INSERT INTO orders"
	n.Want(t, "login: ok", "CREATE; USE; CREATE TABLE orders: ok", "BEGIN: ok", "prepare "+i+": ok", i+": ok",
		"COMMIT after "+i+": ok", "prepare SELECT FROM orders WHERE id: ok", "SELECT FROM orders WHERE id: ok", "SELECT repeat; "+i+": error 1062",
		"UPDATE orders: ok", "UPDATE orders: ok empty", i+": ok empty", "login: ok", "SELECT FROM shop.orders: ok", "DO: ok")
}

func testAbort(t *testing.T, server string) {
	n := parsertest.NewNetwork()
	defer n.Records()
	aborter := n.Aborter(t, server)
	db := open(t, aborter.Address)
	_, err := db.Exec("create database depot; use depot; create table stock (n int); insert into stock values (0)")
	must(t, err)
	add, err := db.Prepare("update stock set n = n + ?")
	must(t, err)
	defer add.Close()
	lock, err := db.Prepare("select n from stock where n > ? for update")
	must(t, err)
	defer lock.Close()
	for _, c := range []struct {
		name string
		run  func() (sql.Result, error)
	}{
		{"UPDATE stock", func() (sql.Result, error) { return db.Exec("update stock set n = n + 100") }},
		{"UPDATE stock", func() (sql.Result, error) { return add.Exec(100) }},
		{"SELECT FROM stock WHERE n FOR UPDATE", func() (sql.Result, error) { return lock.Exec(-1) }},
	} {
		_, err = db.Exec("begin; update stock set n = n + 100")
		must(t, err)
		aborter.Aim(c.name)
		_, err = c.run()
		if got := (&driver.MySQLError{}); !errors.As(err, &got) || got.Number != 1213 || string(got.SQLState[:]) != "40001" {
			t.Fatalf("%s: %v", c.name, err)
		}
		_, err = db.Exec("commit")
		must(t, err)
		_, err = add.Exec(1)
		must(t, err)
	}
	var sum int
	must(t, db.QueryRow("select n from stock").Scan(&sum))
	if sum != 3 {
		t.Errorf("the stock is %d, but 3 were committed", sum)
	}
}
