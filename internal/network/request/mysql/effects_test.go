package mysql_test

import (
	"testing"

	"whitewater/internal/network/request/parsertest"
)

const schema = `create database desk; use desk; create table log (n int); create table one (n int unique); insert into one values (1);
create function note(i int) returns int begin insert into log values (i); return i; end;
create procedure note_all() begin insert into log values (1); select 1 from one where n < 0; end`

const statements = "use desk" + parsertest.Statements + `
insert ignore into one values (1) | select n into @n from one | commit
call note_all() | commit | set @n = note(1) | commit
`

const transactions = statements + parsertest.Transactions + `
begin | insert into log values (1) | create or replace view other as select 1 | ROLLBACK
set autocommit = 0 | insert into log values (1) | set autocommit = 1
`

func testEffects(t *testing.T, server string) {
	direct := open(t, server)
	_, err := direct.Exec(schema)
	must(t, err)
	compare := func(name, steps string, dial func(*testing.T, string) parsertest.Client) {
		t.Run(name, func(t *testing.T) {
			stored := func() (sum string) {
				must(t, direct.QueryRow("select coalesce(sum(n), 0) from desk.log").Scan(&sum))
				return sum
			}
			n := parsertest.NewNetwork()
			n.WantEffects(t, dial(t, n.Relay(t, server)), stored, steps)
		})
	}
	compare("Go", transactions+parsertest.Texts, textClient)
	compare("Go prepared", transactions, preparingClient)
	const pymysql = "import pymysql; db = pymysql.connect(host=host, port=int(port), user='root')"
	const alchemy = "mysql+pymysql://root@{host}:{port}"
	for name, c := range map[string]struct{ code, steps string }{
		"PyMySQL":               {pymysql, transactions},
		"PyMySQL autocommit":    {pymysql + "; db.autocommit(True)", transactions},
		"SQLAlchemy":            {parsertest.Alchemy(alchemy, "REPEATABLE READ"), statements},
		"SQLAlchemy autocommit": {parsertest.Alchemy(alchemy, "AUTOCOMMIT"), statements},
	} {
		compare(name, c.steps, func(t *testing.T, relay string) parsertest.Client { return parsertest.Python(t, relay, c.code) })
	}
}

func textClient(t *testing.T, address string) parsertest.Client {
	db := open(t, address)
	return func(step string) error {
		_, err := db.Exec(step)
		return err
	}
}

func preparingClient(t *testing.T, address string) parsertest.Client {
	db := open(t, address)
	_, err := db.Exec("use desk")
	must(t, err)
	return func(step string) error {
		prepared, err := db.Prepare(step)
		must(t, err)
		defer prepared.Close()
		_, err = prepared.Exec()
		return err
	}
}
