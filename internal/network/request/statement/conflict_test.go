package statement

import (
	"strings"
	"testing"

	"whitewater/internal/network/request"
)

func TestRun_OnlyAStatementOnAllRowsHoldsALockByItself(t *testing.T) {
	for text, want := range map[string]bool{
		"UPDATE stock SET sold = sold + 1":       true,
		"DELETE FROM carts":                      true,
		"UPDATE stock SET sold = 1 WHERE id = 7": false,
		"DELETE FROM carts ORDER BY id LIMIT 1":  false,
		"INSERT INTO carts VALUES (1)":           false,
	} {
		var s Session
		if got := s.Run(PostgreSQL.Read(text)).HoldsLock; got != want {
			t.Errorf("%s: %v", text, got)
		}
	}
}

func TestRun_AStatementThatIsCutOffHoldsNoLockByItself(t *testing.T) {
	text := "UPDATE pages SET body = '" + strings.Repeat("a", request.MaxHead) + "' WHERE id = 7"
	var s Session
	if s.Run(MySQL.Read(text[:request.MaxHead-1])).HoldsLock {
		t.Error("it counts as a statement on all rows")
	}
}
