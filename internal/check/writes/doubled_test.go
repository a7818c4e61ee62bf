package writes

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"whitewater/internal/check"
)

func insertOf(ref string) string { return "INSERT INTO invoices VALUES ('" + ref + "', 'open')" }

func (s *script) order(ref string) { s.call("POST /orders", ref, 201, "") }

// calmOrders returns a script in which two orders have each been stored once.
func calmOrders() *script {
	s := newScript()
	for _, ref := range []string{"ref-c1", "ref-c2"} {
		s.order(ref)
		s.sql(insertOf(ref))
	}
	return s
}

func TestDoubled_OnlyCommittedRowsCount(t *testing.T) {
	insert := insertOf("ref-1")
	for name, c := range map[string]struct {
		first, second []string
		want          int
	}{
		"after a lost reply":    {[]string{"lost: " + insert}, []string{insert}, 1},
		"after a lost commit":   {[]string{"open: BEGIN", "open: " + insert, "lost: COMMIT"}, []string{"open: " + insert, "COMMIT"}, 1},
		"with new keys":         {[]string{insert + " -- 10:01:07 a81f"}, []string{insert + " -- 10:01:09 77c2"}, 1},
		"beside a credential":   {[]string{insert + " -- token"}, []string{insert + " -- token"}, 1},
		"rolled back":           {[]string{"open: " + insert, "ROLLBACK"}, []string{insert}, 0},
		"to a savepoint":        {[]string{"open: " + insert, "open: ROLLBACK TO a", "open: " + insert, "ROLLBACK"}, []string{insert}, 0},
		"never committed":       {[]string{"open: " + insert}, []string{insert}, 0},
		"a failed commit":       {[]string{"open: " + insert, "error: COMMIT"}, []string{insert}, 0},
		"an unanswered commit":  {[]string{"open: " + insert, "silent: COMMIT"}, []string{insert}, 0},
		"a unique key":          {[]string{"lost: " + insert}, []string{"error: " + insert}, 0},
		"no row has changed":    {[]string{"lost: " + insert}, []string{"none: " + insert}, 0},
		"an upsert":             {[]string{insert + " ON CONFLICT (a) DO UPDATE"}, []string{insert + " ON CONFLICT (a) DO UPDATE"}, 0},
		"one transaction":       {[]string{"open: " + insert, "open: " + insert, "COMMIT"}, nil, 0},
		"deleted in between":    {[]string{insert, "DELETE FROM invoices WHERE id = 7"}, []string{insert}, 0},
		"emptied in between":    {[]string{insert, "none: TRUNCATE orders, invoices"}, []string{insert}, 0},
		"nothing was deleted":   {[]string{insert, "none: DELETE FROM invoices WHERE id = 7"}, []string{insert}, 1},
		"deleted inside WITH":   {[]string{insert, "none: WITH a AS (DELETE FROM invoices) SELECT 1 WHERE false"}, []string{insert}, 0},
		"added inside WITH":     {[]string{insert}, []string{"WITH a AS (" + insert + " ON CONFLICT DO NOTHING) SELECT 1"}, 0},
		"added after WITH":      {[]string{"WITH a AS (UPDATE b) " + insert}, []string{"WITH a AS (UPDATE b) " + insert}, 1},
		"skipped in a script":   {[]string{insert + " ON CONFLICT DO NOTHING; END"}, []string{insert + " ON CONFLICT DO NOTHING; END"}, 0},
		"after a savepoint":     {[]string{insert}, []string{"open: SAVEPOINT a", "open: " + insert, "open: RELEASE a", "COMMIT"}, 1},
		"another kind of row":   {[]string{insert}, []string{strings.Replace(insert, "open", "refund", 1)}, 0},
		"an identifier of ours": {[]string{insertOf("job-17")}, []string{insertOf("job-17")}, 0},
	} {
		s := calmOrders()
		s.order("ref-1")
		s.fault(check.FaultRequest)
		s.sql(c.first...)
		s.sql(c.second...)
		if got := s.end(t).doubled().cases; len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestDoubled_SparesWhatIsExplained(t *testing.T) {
	insert := insertOf("ref-1")
	for name, play := range map[string]func(*script){
		"the client sent it twice": func(s *script) {
			s.fault(check.FaultRequest)
			s.order("ref-1")
			s.sql(insert, insert)
			s.order("ref-1")
		},
		"the client repeated a request that does not name it": func(s *script) {
			s.order("ref-1")
			s.fault(check.FaultRequest)
			s.call("POST /orders/7/pay", "", 502, "")
			s.sql(insert)
			s.call("POST /orders/7/pay", "", 200, "")
			s.sql(insert)
		},
		"it happens without faults": func(s *script) {
			s.order("ref-0")
			s.sql(insertOf("ref-0"), insertOf("ref-0"))
			s.fault(check.FaultRequest)
			s.order("ref-1")
			s.sql(insert, insert)
		},
		"a job writes each row again later": func(s *script) {
			s.fault(check.FaultRequest)
			s.sql(insertOf("ref-c1"), insertOf("ref-c2"))
		},
		"the database may have lost the first": func(s *script) {
			s.order("ref-1")
			s.sql(insert)
			s.fault(check.FaultPower)
			s.sql(insert)
		},
		"two orders share a time": func(s *script) {
			s.fault(check.FaultRequest)
			s.order("ref-1 1798626783")
			s.order("ref-2")
			s.sql(insertOf("ref-1 1798626783"), insertOf("ref-2 1798626783"))
		},
	} {
		s := calmOrders()
		play(s)
		if got := s.end(t).doubled().cases; len(got) > 0 {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// So many identifiers share marks by chance, which must accuse nobody.
func TestDoubled_FindsExactlyThePlantedOnes(t *testing.T) {
	dice := rand.New(rand.NewPCG(1, 2))
	s := calmOrders()
	s.fault(check.FaultRequest)
	planted := 0
	for range 2000 {
		ref := fmt.Sprintf("ref-1%x", dice.Uint64())
		s.order(ref)
		insert := fmt.Sprintf("%s -- 1%x", insertOf(ref), dice.Uint64())
		for range dice.IntN(3) {
			s.sql([][]string{{"open: " + insert, "ROLLBACK"}, {"open: " + insert}, {"error: " + insert}, {"none: " + insert}}[dice.IntN(4)]...)
		}
		s.sql(insert)
		if dice.IntN(100) == 0 {
			planted++
			s.sql(insert)
		}
	}
	if got := len(s.end(t).doubled().cases); got != planted || got == 0 {
		t.Errorf("found %d of %d", got, planted)
	}
}

func TestJudge_FailsOnlyWithThePromise(t *testing.T) {
	play := func(commits int) Run {
		s := calmOrders()
		s.fault(check.FaultRequest)
		s.order("ref-1")
		for range commits {
			s.sql(insertOf("ref-1"))
		}
		return s.end(t)
	}
	for _, c := range []struct {
		run     Run
		promise string
		want    string
	}{
		{play(1), "", ""},
		{play(1), check.PromiseNoDoubledWrites, "doubled-writes pass"},
		{play(1), check.PromiseNoLostWrites, "lost-writes unknown"},
		{play(2), "", "doubled-writes allowed"},
		{play(2), "exactly-once", "doubled-writes allowed"},
		{play(2), check.PromiseNoDoubledWrites, "doubled-writes fail"},
		{Run{}, "", ""},
		{Run{}, check.PromiseNoLostWrites, "lost-writes not observed"},
	} {
		var got []string
		for _, f := range Judge(c.run, []string{c.promise}) {
			got = append(got, f.Check+" "+string(f.Verdict))
			if advises := strings.Contains(Advice(f), "--promises "+check.PromiseNoDoubledWrites); advises != (f.Verdict == check.Allowed) {
				t.Errorf("%s: the advice is %q", c.want, Advice(f))
			}
			if trace, _ := TraceOf(c.run, f); f.Count > 0 && (len(trace.Requests) != 3 || len(trace.Marks) != 1) {
				t.Errorf("%s: the trace is %v", c.want, trace)
			}
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("got %v, want %s", got, c.want)
		}
	}
}
