package system

import (
	"fmt"
	"strings"
	"testing"
)

func TestParseUlimit(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"nofile=5:6": "nofile 7 5 6 false} <nil>", "memlock=-1": "memlock 8 18446744073709551615 18446744073709551615 false} <nil>",
		"files=1": "no such limit", "core": "write name=number", "core=-2": "write name=number", "core=-1:5": "above the hard one",
	} {
		if got := fmt.Sprint(parseUlimit(text)); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}
