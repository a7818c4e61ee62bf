package postgres_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"whitewater/internal/network/request/parsertest"
)

const schema = `create table log (n int); create table one (n int unique); insert into one values (1);
create function note(int) returns int language sql as 'insert into log values ($1) returning n';
create function note_all() returns setof int language sql as 'insert into log values (1); select 1 where false'`

const statements = parsertest.Statements + `
with added as (insert into log values (1)) delete from one where n < 0 | commit
with added as (insert into log values (1) returning n) select n from added where n < 0 | commit
with taken (n) as (delete from log where n < 0 returning n) select n from taken order by n | commit
select * from note_all() | commit | do 'begin perform note(1); end' | commit
select array_agg(n::numeric(9)) filter (where n > 0), row_number() over () from (values (1)) v(n) | commit
`

func testEffects(t *testing.T, server url.URL) {
	direct := connect(t, server)
	if _, err := direct.Exec(t.Context(), schema); err != nil {
		t.Fatal(err)
	}
	compare := func(name, steps string, dial func(*testing.T, url.URL) parsertest.Client) {
		t.Run(name, func(t *testing.T) {
			stored := func() (sum string) {
				if err := direct.QueryRow(t.Context(), "select concat(sum(n)) from log").Scan(&sum); err != nil {
					t.Fatal(err)
				}
				return sum
			}
			n := parsertest.NewNetwork()
			relay := server
			relay.Host = n.Relay(t, server.Host)
			n.WantEffects(t, dial(t, relay), stored, steps)
		})
	}
	const all = statements + parsertest.Transactions + parsertest.Texts
	for _, mode := range []string{"cache_statement", "exec", "simple_protocol"} {
		compare("pgx "+mode, all, func(t *testing.T, relay url.URL) parsertest.Client {
			relay.RawQuery += "&client_encoding=UTF8&default_query_exec_mode=" + mode
			return batchesOf(t, connect(t, relay))
		})
	}
	const psycopg = "import psycopg2; db = psycopg2.connect(host=host, port=port, user='postgres')"
	const alchemy = "postgresql://postgres@{host}:{port}"
	for name, c := range map[string]struct{ code, steps string }{
		"psycopg2":              {psycopg, all},
		"psycopg2 autocommit":   {psycopg + "; db.autocommit = True", all},
		"SQLAlchemy":            {parsertest.Alchemy(alchemy, "READ COMMITTED"), statements},
		"SQLAlchemy autocommit": {parsertest.Alchemy(alchemy, "AUTOCOMMIT"), statements},
	} {
		compare(name, c.steps, func(t *testing.T, relay url.URL) parsertest.Client { return parsertest.Python(t, relay.Host, c.code) })
	}
}

// batchesOf sends the statements of a step in one batch.
func batchesOf(t *testing.T, c *pgx.Conn) parsertest.Client {
	return func(step string) error {
		var batch pgx.Batch
		if strings.Contains(step, "'") {
			batch.Queue(step)
		} else {
			for text := range strings.SplitSeq(step, "; ") {
				batch.Queue(text)
			}
		}
		return c.SendBatch(t.Context(), &batch).Close()
	}
}
