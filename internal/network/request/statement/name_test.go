package statement

import "testing"

func TestName_HasNoValues(t *testing.T) {
	for dialect, texts := range map[Dialect]map[string]string{
		PostgreSQL: {
			`/* from x */ select (select 1 from a), 'it''s from me' from "public"."Orders" o`: "SELECT FROM public.Orders",
			`select '\', e'a''\' from word', $q$ $$ from word$q$ from t -- ; drop`:            "SELECT FROM t",
			"with a as (delete from b returning *) insert into events_2024_01 select $1":      "INSERT INTO events_{}",
			"select pg_advisory_lock(7); select 'cut from off":                                "SELECT pg_advisory_lock; SELECT",
			"create unique index if not exists by_id on t (id)":                               "CREATE INDEX by_id",
			"alter user alice password 'word'":                                                "ALTER",
			"start transaction; update only t set a = 1; update t set a = 2; end;":            "BEGIN; UPDATE t; COMMIT",
			"select /* /* a */ it's */ 'from word' from t":                                    "SELECT FROM t",
			"-- ping": "(empty)",
		},
		MySQL: {"select 'a\\' from word', \"; word\" # from word\nfrom `t`": "SELECT FROM t"},
	} {
		for text, want := range texts {
			if got := dialect.Name(text); got != want {
				t.Errorf("%s: %q, want %q", text, got, want)
			}
		}
	}
}
