package statement

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
)

// last runs some texts on one connection, and returns the last request.
func last(d Dialect, texts ...string) (run Run) {
	var s Session
	for _, text := range texts {
		run = s.Run(d.Read(text))
	}
	return run
}

func TestRun_NamesHaveNoValues(t *testing.T) {
	for dialect, texts := range map[Dialect]map[string]string{
		PostgreSQL: {
			`/* from x */ select (select 1 from a), 'it''s from me' from "public"."Orders" o`: "SELECT FROM public.Orders",
			`select '\', e'a''\' from word', $q$ $$ from word$q$ from t -- ; drop`:            "SELECT FROM t",
			"select now(); select 'cut from off":                                              "SELECT now; SELECT",
			"create unique index if not exists by_id on t (id)":                               "CREATE INDEX by_id",
			"create policy p on t for update using (true)":                                    "CREATE",
			"alter user alice password 'word'":                                                "ALTER",
			"start transaction; update only t set a = 1; update t set a = 2; end;":            "BEGIN; UPDATE t; COMMIT",
			"select /* /* a */ it's */ 'from word' from t":                                    "SELECT FROM t",
			"with a as (select 1) select * from a":                                            "SELECT FROM a",
			"-- ping":                                                                         "(empty)",
		},
		MySQL: {"select 'a\\' from word', \"; word\" # from word\nfrom `t`": "SELECT FROM t"},
	} {
		for text, want := range texts {
			if got := last(dialect, text); got.Name != want || got.Formerly != nil {
				t.Errorf("%s: %q, formerly %q; want %q", text, got.Name, got.Formerly, want)
			}
		}
	}
}

func TestRun_KeepsTheFormerName(t *testing.T) {
	for _, c := range []struct {
		dialect             Dialect
		texts, name, former string
	}{
		{PostgreSQL, "with p as (update jobs set a = 1 returning id) select id from p", "WITH UPDATE jobs", "SELECT FROM p"},
		{PostgreSQL, "with a as (delete from b returning *) insert into c select * from a", "INSERT INTO c WITH DELETE FROM b", "INSERT INTO c"},
		{PostgreSQL, "with p as (select id from q for update skip locked) update q set a = 1", "UPDATE q FOR UPDATE SKIP LOCKED", "UPDATE q"},
		{PostgreSQL, "select * from t where id = 1 for no key update nowait", "SELECT FROM t WHERE id FOR UPDATE NOWAIT", "SELECT FROM t WHERE id"},
		{MySQL, "select * from t lock in share mode", "SELECT FROM t FOR SHARE", "SELECT FROM t"},
		{PostgreSQL, "select pg_advisory_lock(7)", "SELECT pg_advisory_lock()", "SELECT pg_advisory_lock"},
		{MySQL, "select coalesce(get_lock('a', 1), 0)", "SELECT get_lock()", "SELECT coalesce"},
		{PostgreSQL, "select * from queue.take($1)", "SELECT FROM queue.take()", "SELECT FROM queue.take"},
		{PostgreSQL, "insert into oauth2_access", "INSERT INTO oauth2_access", "INSERT INTO oauth{}ss"},
		{PostgreSQL, "update s3_objects|commit", "COMMIT after UPDATE s3_objects", "COMMIT after UPDATE s{}objects"},
		{PostgreSQL, "update a|savepoint s|update b|release s|commit", "COMMIT after UPDATE b", "COMMIT after RELEASE"},
		{PostgreSQL, "update a|rollback to s|deallocate x|commit", "COMMIT after UPDATE a", "COMMIT after DEALLOCATE"},
		{PostgreSQL, "update a|release s; commit", "COMMIT after UPDATE a", "RELEASE; COMMIT"},
		{PostgreSQL, "rollback to s", "ROLLBACK TO SAVEPOINT", "ROLLBACK"},
		{PostgreSQL, "prepare x (int) as delete from t", "prepare DELETE FROM t", "PREPARE"},
		{PostgreSQL, "prepare transaction 'x'", "PREPARE", ""},
		{PostgreSQL, "prepare X as delete from t|deallocate y|execute x(1)", "DELETE FROM t", "EXECUTE"},
		{PostgreSQL, "prepare x as delete from t|deallocate prepare x|execute x", "EXECUTE", ""},
		{PostgreSQL, "prepare x as delete from t|deallocate all|execute x", "EXECUTE", ""},
		{PostgreSQL, "prepare x as delete from t|discard all|execute x", "EXECUTE", ""},
		{MySQL, "prepare x from 'update t set a = ''b'''|execute x using @a", "UPDATE t", "EXECUTE"},
		{MySQL, "prepare x from 'update t'|prepare x from @text|execute x", "EXECUTE", ""},
		{MySQL, "prepare x from 'update t'|drop prepare x|execute x", "EXECUTE", ""},
	} {
		got := last(c.dialect, strings.Split(c.texts, "|")...)
		if got.Name != c.name || strings.Join(got.Formerly, "|") != c.former {
			t.Errorf("%s: %q, formerly %q", c.texts, got.Name, got.Formerly)
		}
	}
	got := PostgreSQL.Prepare("select * from t for update", nil).Preparation()
	if got.Name != "prepare SELECT FROM t FOR UPDATE" || !slices.Equal(got.Formerly, []string{"prepare SELECT FROM t"}) {
		t.Errorf("%+v", got)
	}
}

func TestWithoutValues(t *testing.T) {
	for name, want := range map[string]string{
		"oauth2_access": "", "s3_objects": "", "utf8mb4": "", "sha256_sums": "", "i18n": "", "orders_v2": "",
		"events_2026_12": "events_{}", "tmp_8f3a9c": "tmp_{}", "tenant_42.orders": "tenant_{}.orders", "events2026": "events{}",
		"log_y2026m12_default": "log_{}_default", "t_550e8400_e29b_41d4_a716_446655440000": "t_{}",
	} {
		if got := withoutValues(name); got != cmp.Or(want, name) {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestPurpose(t *testing.T) {
	for want, names := range map[request.Purpose][]string{
		{}:                  {"SELECT FROM t", "BEGIN; SELECT FROM t"},
		{NamesNoData: true}: {"SELECT", "SELECT now"},
		{Prepares: true}:    {"SAVEPOINT", "ROLLBACK TO SAVEPOINT", "DEALLOCATE", "prepare WITH DELETE FROM t"},
		{Prepares: true, LogsIn: true, Greets: true}: {"login"},
		{Prepares: true, Begins: true}:               {"BEGIN"},
		{Prepares: true, Begins: true, Aborts: true}: {"ROLLBACK"},
		{MayWrite: true}:                             {"SELECT FROM t FOR UPDATE SKIP LOCKED", "WITH UPDATE t", "SELECT take()", "SELECT FROM take()", "EXECUTE"},
		{MayWrite: true, Removes: true}:              {"WITH DELETE FROM t", "INSERT INTO a WITH DELETE FROM t", "BEGIN; TRUNCATE t"},
		{MayWrite: true, Commits: true}:              {"COMMIT", "COMMIT after WITH DELETE FROM t"},
	} {
		for _, name := range names {
			if got := Purpose(name); got != want {
				t.Errorf("%s: %+v", name, got)
			}
		}
	}
}

func TestWrites(t *testing.T) {
	for name, want := range map[string][]Write{
		"COMMIT after INSERT INTO a WITH DELETE FROM b": nil,
		"SELECT FROM a FOR UPDATE SKIP LOCKED":          nil,
		"prepare INSERT INTO a":                         nil,
		"DELETE FROM a WHERE id; SELECT":                {{Verb: "DELETE", Table: "a"}},
		"INSERT INTO a WITH DELETE FROM b FOR UPDATE":   {{Verb: "INSERT", Table: "a", IsCounted: true}, {Verb: "DELETE", Table: "b", InWith: true}},
	} {
		if got := Writes(name); !slices.Equal(got, want) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestRun_StatementsOfLibraries(t *testing.T) {
	for _, c := range []struct {
		text, name, former string
		mayWrite           bool
	}{
		{`SELECT * FROM "job" WHERE (("job"."state" = 1) AND x)`, "SELECT FROM job WHERE state", "SELECT FROM job", false},
		{"DELETE FROM job WHERE (NOT (done) AND x)", "DELETE FROM job WHERE done", "DELETE FROM job", true},
		{"SELECT EXISTS(SELECT 1 FROM users WHERE id = $1)", "SELECT FROM users WHERE id", "SELECT", false},
		{"select exists(select 1 from t where f(a))", "SELECT FROM t WHERE f", "SELECT", false},
		{"SELECT count(*) FROM (SELECT * FROM claim(3)) s", "SELECT FROM claim()", "SELECT FROM", true},
		{"WITH t AS (SELECT 'a' AS a) SELECT pg_notify(a, a) FROM t", "SELECT pg_notify() FROM t", "SELECT FROM t", true},
		{`SELECT "queue".add_job(id), pg_catalog.lower(a) FROM users`, "SELECT queue.add_job() FROM users", "SELECT FROM users", true},
		{"BEGIN; SET a = 1; SELECT 1; SHOW b; DELETE FROM job", "BEGIN; SET; SELECT; DELETE FROM job", "BEGIN; SET; SELECT; SHOW", true},
	} {
		run := last(PostgreSQL, c.text)
		if run.Name != c.name || !slices.Equal(run.Formerly, []string{c.former}) || Purpose(run.Name).MayWrite != c.mayWrite {
			t.Errorf("%s: got %q, formerly %q", c.text, run.Name, run.Formerly)
		}
	}
}
