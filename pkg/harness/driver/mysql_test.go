package driver

import (
	"testing"

	"github.com/go-sql-driver/mysql"

	"whitewater/pkg/harness/load"
)

func TestMySQL_Errors(t *testing.T) {
	for want, numbers := range map[load.Outcome][]uint16{load.Refused: {1020, 1062, 1213, 1290}, load.Unknown: {1053, 1180, 1317, 3100, 3101}} {
		for _, number := range numbers {
			if got := replyTo(mysqlOutcome(&mysql.MySQLError{Number: number})).Outcome; got != want {
				t.Errorf("the outcome of error %d is %v, want %v", number, got, want)
			}
		}
	}
}

func TestMySQL_RealServer(t *testing.T) {
	t.Parallel()
	files, settings := newCertificates(t)
	// Without grant tables, the server starts in an empty folder.
	address, _ := startServer(t, "ready for connections", "mariadb-server", "/usr/sbin/mariadbd", func(port string) []string {
		return []string{
			"--no-defaults", "--datadir=" + t.TempDir(), "--bind-address=127.0.0.1", "--port=" + port, "--socket=s", "--user=root",
			"--skip-grant-tables", "--innodb-log-file-size=8M", "--innodb-flush-log-at-trx-commit=0",
			"--ssl-ca=" + files.CA, "--ssl-cert=" + files.Cert, "--ssl-key=" + files.Key,
		}
	})
	url := "mysql://root@" + address + "/whitewater"
	d, ask := open(t, Spec{Driver: nameMySQL}, url)
	testStore(t, d, url)
	testTransactions(t, d, url)
	if got := ask("SELECT 7 AS n, NULL AS nothing"); got["n"] != 7 || got["nothing"] != nil || len(got["rows"].([]any)) != 1 {
		t.Errorf("the answer is %v", got)
	}

	const creates = "SHOW GLOBAL STATUS LIKE 'Com_create_table'"
	before := ask(creates)["Value"]
	newClient(t, d, url).do(load.Put, "again", "v")
	if after := ask(creates)["Value"]; after != before {
		t.Errorf("a new connection raised the number of CREATE TABLE statements from %v to %v", before, after)
	}
	ask("DROP TABLE whitewater.whitewater_kv")
	old := newClient(t, d, url)
	old.get("again", false, "")

	ask("SET GLOBAL read_only = 1") // which does not stop root
	for _, c := range []*client{old, newClient(t, d, url)} {
		for _, kind := range []load.Kind{load.Put, load.Get} {
			if reply := c.try(&load.Operation{Kind: kind, Key: "again", Input: "v"}); reply.Outcome != load.Refused {
				t.Errorf("%s at a read-only server: %+v", kind, reply)
			}
		}
	}
	ask("SET GLOBAL read_only = 0")
	old.get("again", false, "")

	secured, ask := open(t, Spec{Driver: nameMySQL, TLS: settings}, url)
	newClient(t, secured, url).do(load.Put, "secured", "v")
	if cipher := ask("SHOW SESSION STATUS LIKE 'Ssl_cipher'")["Value"]; cipher == "" {
		t.Error("the connection does not use TLS")
	}
}
