package statement

import "testing"

func TestRun_TellsOwnFunctionsFromThoseOfTheServer(t *testing.T) {
	for text, want := range map[string]string{
		"select to_archive(1)":                   "to_archive()",
		"select touch_timestamp(id) from orders": "touch_timestamp()",
		"select to_char(date_trunc('day', clock_timestamp()), 'D'), pg_catalog.current_schema()":           "",
		"select distinct on (a) cast(a as varchar(9)), case when (a > 1) then (b) end from t order by (a)": "",
	} {
		var s Session
		if got := s.Run(PostgreSQL.Read(text)).hidden; got != want {
			t.Errorf("%s: the hidden write is %q, want %q", text, got, want)
		}
	}
}
